/**
 * A client of the hive-mind's task API, for applications that use the ledger without Kubernetes. The protocol is
 * {@code swarm/task/v1/task.proto}.
 */
@NullMarked
package io.claudeflow.swarm.mesh.task;

import org.jspecify.annotations.NullMarked;
