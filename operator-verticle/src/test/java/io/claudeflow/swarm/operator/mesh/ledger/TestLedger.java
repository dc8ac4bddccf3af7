package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.TaskPage;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A hive-mind that records the commands it gets, and what a mesh operator knows of the ledger. The gate is open. */
public final class TestLedger implements HivemindClient {
    public final LedgerStateCache ledgerState;
    public final TaskStateCache states = new TaskStateCache((_, _) -> {});
    public final DeclaredAgents declarations = new DeclaredAgents(this);
    public final InitialSyncGate gate = new InitialSyncGate();
    public final PodTerminations podEnds = new PodTerminations(declarations, gate, Thread.ofVirtual().factory());
    public final DrainState drain = new DrainState((_, _) -> {});

    /** The agents that hold a step. */
    public Set<String> busy = Set.of();
    private final SwarmId swarm;
    private final List<HivemindCommand> received = new CopyOnWriteArrayList<>();
    private HivemindReply reply = new HivemindReply.Committed(1);
    private @Nullable SwarmException failure;

    public TestLedger(SwarmId swarm, LongSupplier nanoTime) {
        this.swarm = swarm;
        this.ledgerState = new LedgerStateCache(swarm, nanoTime, (_, _) -> {});
        gate.set(true);
    }

    @Override
    public Future<HivemindReply> send(HivemindCommand command, TraceContext trace) {
        received.add(command);
        var answer = command instanceof HivemindCommand.CordonAgents ? new HivemindReply.BusyAgents(busy) : reply;
        return failure == null ? Future.succeededFuture(answer) : Future.failedFuture(failure);
    }

    @Override
    public Future<HivemindReply> once(HivemindCommand command, Duration deadline) {
        return send(command, TraceContext.root());
    }

    /** The received commands of one type. */
    public <T extends HivemindCommand> List<T> received(Class<T> type) {
        return received.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** From now on, commands get this answer. */
    public void answers(HivemindReply next) {
        reply = next;
    }

    /** Commands no longer fail. */
    public void works() {
        failure = null;
    }

    /** From now on, commands fail. */
    public void fails(ErrorCode code, String message) {
        failure = new SwarmException(code, message);
    }

    /** The change stream delivers a task's state. */
    public void has(TaskState state) {
        states.heard(new TaskPage(List.of(state), List.of(), state.seq() + 1));
    }

    /** Only these agents have an open stream. */
    public void connected(String... agentUids) {
        present(Set.of(agentUids), Set.of());
    }

    /** These agents of this release, and these of another one, have an open stream. */
    public void present(Set<String> connected, Set<String> ofOtherRelease) {
        ledgerState.present(new HivemindReply.Presence(
                new SwarmState(swarm.clusterUid(), 1, 1, 0, List.of(0), null, 0, Map.of(), 0, 0,
                        SwarmState.Drain.NONE, List.of(), 0, 0, List.of(), List.of(), List.of()),
                connected, ofOtherRelease));
    }
}
