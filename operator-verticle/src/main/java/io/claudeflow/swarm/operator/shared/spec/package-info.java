/** What both operators derive from the spec of a SwarmCluster: its agents, their requests, and defaults. Pure; any thread. */
@NullMarked
package io.claudeflow.swarm.operator.shared.spec;

import org.jspecify.annotations.NullMarked;
