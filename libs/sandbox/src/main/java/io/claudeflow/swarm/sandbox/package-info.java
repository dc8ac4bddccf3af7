/** Maps the paths that scripts use to real paths. Pure. */
@NullMarked
package io.claudeflow.swarm.agent.volume;

import org.jspecify.annotations.NullMarked;
