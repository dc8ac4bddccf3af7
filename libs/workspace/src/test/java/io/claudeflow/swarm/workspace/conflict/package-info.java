/** Tests of the conflicts of a merge that has stopped. */
@NullMarked
package io.claudeflow.swarm.workspace.conflict;

import org.jspecify.annotations.NullMarked;
