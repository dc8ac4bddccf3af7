/** The kind SwarmAgent: what an agent can do and runs on, and its status. */
@NullMarked
package io.claudeflow.swarm.api.v1alpha1.agent;

import org.jspecify.annotations.NullMarked;
