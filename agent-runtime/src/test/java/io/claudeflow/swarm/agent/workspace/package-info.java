/** Tests of the stored formats of items. */
@NullMarked
package io.claudeflow.swarm.agent.workspace;

import org.jspecify.annotations.NullMarked;
