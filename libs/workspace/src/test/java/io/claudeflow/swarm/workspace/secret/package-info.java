/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.workspace.secret;

import org.jspecify.annotations.NullMarked;
