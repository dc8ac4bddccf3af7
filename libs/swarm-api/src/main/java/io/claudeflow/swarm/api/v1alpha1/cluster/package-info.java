/** The kind SwarmCluster: one record for each section of its spec, and its status. */
@NullMarked
package io.claudeflow.swarm.api.v1alpha1.cluster;

import org.jspecify.annotations.NullMarked;
