/** Tests of the package with this name. */
@NullMarked
package io.claudeflow.swarm.workspace.environment;

import org.jspecify.annotations.NullMarked;
