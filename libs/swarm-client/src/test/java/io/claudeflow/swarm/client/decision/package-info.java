/** Tests of the recount. */
@NullMarked
package io.claudeflow.swarm.client.decision;

import org.jspecify.annotations.NullMarked;
