/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.workspace.borrow;

import org.jspecify.annotations.NullMarked;
