/**
 * Jobs of tasks: one per attempt, created from the SwarmTask and its SwarmCluster, and only once the pods of the previous attempt are gone.
 * {@link io.claudeflow.swarm.operator.mesh.job.TaskJobs} creates and deletes them; the reconciler of SwarmTasks calls it on its virtual thread.
 * The objects and the next actions are computed by pure functions.
 */
@NullMarked
package io.claudeflow.swarm.operator.mesh.job;

import org.jspecify.annotations.NullMarked;
