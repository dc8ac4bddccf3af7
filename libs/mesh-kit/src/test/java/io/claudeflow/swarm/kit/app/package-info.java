/** Tests of the life cycle; the runner is tested in separate JVMs. */
@NullMarked
package io.claudeflow.swarm.kit.app;

import org.jspecify.annotations.NullMarked;
