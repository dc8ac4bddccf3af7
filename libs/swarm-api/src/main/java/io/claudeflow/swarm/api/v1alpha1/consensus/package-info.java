/**
 * The rules of votes. A SwarmCluster sets them for all votes, and a SwarmTask overrides single fields. No field has a default in the
 * schema: unset fields are inherited, and resolved when a decision opens.
 */
@NullMarked
package io.claudeflow.swarm.api.v1alpha1.consensus;

import org.jspecify.annotations.NullMarked;
