package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.fake.FakeServer;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.SubmitTask;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.operator.CallingThread;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.TestSwarm;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries;
import io.claudeflow.swarm.operator.mesh.delivery.ForgeAccess;
import io.claudeflow.swarm.operator.mesh.feedback.FollowUpFeedback;
import io.claudeflow.swarm.operator.mesh.job.TaskJobs;
import io.claudeflow.swarm.operator.mesh.job.TaskJobs.TaskJobsParts;
import io.claudeflow.swarm.operator.mesh.ledger.Acknowledgements;
import io.claudeflow.swarm.operator.mesh.template.IssueRuns;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReconcileTriggers;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A reconciler of SwarmTasks with its swarm. */
abstract class ReconcilerFixture {
    @TempDir
    static Path scratch;

    final TestSwarm swarm = new TestSwarm("{topology: mesh}");
    final Acknowledgements acknowledgements = new Acknowledgements(swarm.ledger, swarm.ledger.states,
            swarm.threads);
    Function<MemoryCommand, MemoryReply> memory = _ -> new MemoryReply.Kept(0, 0, 1, 0);
    final FakeServer server = new FakeServer();
    private final ForgeAccess forges = new ForgeAccess(server, swarm.client);
    final SwarmTaskParts parts = new SwarmTaskParts(swarm.id, Golden.IMAGES,
            new TaskJobs(new TaskJobsParts(swarm.id, Golden.IMAGES, swarm.ledger,
                    command -> memory.apply(command), swarm.ledger.declarations,
                    swarm.ledger.gate, swarm.ledger.podEnds, swarm.eventRecorder)),
            swarm.clusters, swarm.agents, swarm.cache(SwarmTask.class), new ReconcileTriggers<>("test"),
            swarm.ledger, command -> memory.apply(command), swarm.ledger.states, List::of, acknowledgements,
            swarm.ledger.gate, () -> false, swarm.ledger.drain,
            swarm.pacing, swarm.eventRecorder, Tracer.none(), swarm.clock,
            new Deliveries(new Deliveries.Parts(forges,
                    new FollowUpFeedback(swarm.cache(SwarmTask.class), swarm.client),
                    command -> memory.apply(command), swarm.ledger,
                    scratch, new CallingThread(), _ -> {})),
            new IssueRuns(new IssueRuns.Parts(forges, swarm.cache(SwarmTask.class), swarm.eventRecorder,
                    swarm.id.cluster(), new CallingThread(), _ -> {})),
            false);
    final SwarmTaskReconciler reconciler = new SwarmTaskReconciler(parts, swarm.nanos::get);

    @AfterEach
    void close() {
        acknowledgements.close();
        swarm.close();
    }

    List<SubmitTask> submitted() {
        return swarm.ledger.received(SubmitTask.class);
    }
}
