/** The release of the running program. A swarm runs one release. Any thread. */
@NullMarked
package io.claudeflow.swarm.kit.release;

import org.jspecify.annotations.NullMarked;
