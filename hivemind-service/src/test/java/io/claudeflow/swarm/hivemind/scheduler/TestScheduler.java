package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A scheduler, with methods that add agents and steps. */
abstract class TestScheduler {
    static final Step WAITING = new Step("", StepPhase.WAITING, new Step.Count(0, 0, 0, 0, false), Step.NEVER, null,
            null, new Step.Work(null, Step.NEVER, 0, List.of(), null, null), null, null,
            null, null, null);

    final Scheduler scheduler = new Scheduler("demo");
    long order;

    AgentDeclaration join(String name, String type, int max, int priority, List<String> capabilities,
            List<String> specialization, Map<String, String> labels) {
        return join(name, type, max, priority, capabilities, specialization, labels, false);
    }

    AgentDeclaration join(String name, String type, int max, int priority, List<String> capabilities,
            List<String> specialization, Map<String, String> labels, boolean reserve) {
        var declaration = new AgentDeclaration(name, name, "pod-" + name, type, priority, capabilities, specialization,
                labels, max, true, 1, null);
        scheduler.join(new Agent(declaration, order++, 0, false), new Assignment(name, name, "pod-" + name, "s"), 0,
                new Scheduler.Load(0, 0), new PlacementPreference(reserve, 0));
        return declaration;
    }

    void join(String name, int max) {
        join(name, "coder", max, 50, List.of(), List.of(), Map.of());
    }

    static TaskSpec spec(int priority, @Nullable String type, List<String> capabilities,
            List<String> specialization, Map<String, String> selector) {
        return TaskSpec.builder()
                .priority(priority)
                .matching(new Matching(type, capabilities, specialization, selector))
                .build();
    }

    static TaskSpec plain(int priority) {
        return spec(priority, null, List.of(), List.of(), Map.of());
    }

    void add(String uid, TaskSpec spec) {
        add(uid, "somebody", 0, spec);
    }

    void add(String uid, String submitter, long time, TaskSpec spec) {
        long age = order++;
        scheduler.add(new Task(new Task.About(uid, TaskOrigin.CLIENT, "ns", uid, submitter, 1, spec, ""),
                new Task.Birth(age, Instant.EPOCH, time, Step.NEVER, null), age, List.of(WAITING), false, null, null,
                List.of()), WAITING);
    }

    List<String> place() {
        return scheduler.place(100)
                .stream()
                .map(placement -> placement.step().taskUid() + ">" + placement.to().agentUid())
                .toList();
    }
}
