package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.operator.mesh.job.TaskJobs;
import io.claudeflow.swarm.operator.mesh.ledger.Acknowledgements;
import io.claudeflow.swarm.operator.mesh.ledger.DrainState;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.mesh.ledger.InitialSyncGate;
import io.claudeflow.swarm.operator.mesh.ledger.StatusWriteThrottle;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.ledger.TaskStateCache;
import io.claudeflow.swarm.operator.mesh.memory.MemoryGateway;
import io.claudeflow.swarm.operator.shared.adapter.kube.EventRecorder;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReconcileTriggers;
import io.claudeflow.swarm.operator.shared.identity.Images;
import java.time.Clock;

/** Dependencies of the {@link SwarmTaskReconciler}. */
public record SwarmTaskParts(SwarmId swarm, Images images, TaskJobs jobs,
        PrimaryResourceCache<SwarmCluster> clusters,
        PrimaryResourceCache<SwarmAgent> agents,
        PrimaryResourceCache<SwarmTask> view, ReconcileTriggers<SwarmTask> signals, HivemindClient hivemind,
        MemoryGateway memory, TaskStateCache states,
        Acknowledgements acknowledgements, InitialSyncGate gate, DrainState drain, StatusWriteThrottle pacing,
        EventRecorder eventRecorder, Tracer tracer, Clock clock) {}
