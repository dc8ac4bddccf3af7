/** Tests of how the inputs become uploads. */
@NullMarked
package io.claudeflow.swarm.workspace.input;

import org.jspecify.annotations.NullMarked;
