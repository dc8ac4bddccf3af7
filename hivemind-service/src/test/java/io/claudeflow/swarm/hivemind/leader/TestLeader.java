package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.leader.term.AgentLease;
import io.claudeflow.swarm.hivemind.leader.term.LeaderConfig;
import io.claudeflow.swarm.hivemind.ledger.ApplyResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.membership.UnchangingGroup;
import io.claudeflow.swarm.hivemind.port.AgentSessions;
import io.claudeflow.swarm.hivemind.port.AgentTransport;
import io.claudeflow.swarm.hivemind.port.LedgerLog;
import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.hivemind.port.VolumeBudget;
import io.claudeflow.swarm.hivemind.sim.DirectMemory;
import io.claudeflow.swarm.hivemind.sim.TestClientTransport;
import io.claudeflow.swarm.kit.capacity.PodHeap;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.TemplateCapabilities;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.token.TokenVerifier.Verification;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** A leader with a log whose entries the test commits one by one; keeps the frames that it sends to agents. */
public abstract class TestLeader implements LedgerLog, AgentTransport {
    protected record Proposal(LedgerCommand command, Promise<LedgerResult> promise) {}

    public final Ledger ledger = new Ledger(LedgerImage.empty(1));
    protected final List<Proposal> proposals = new ArrayList<>();
    protected final List<GatewayFrame> sent = new ArrayList<>();
    public final Map<SessionId, List<GatewayFrame>> told = new HashMap<>();
    protected final List<LoadSample> loads = new ArrayList<>();
    protected final TestClientTransport clients = new TestClientTransport();
    public final Coordinator leader = new Coordinator(new LeaderDependencies(
            new LeaderConfig("uid", "c", 0,
                    new AgentLease(Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofSeconds(1)),
                    new PodHeap(4L << 30, false),
                    new TemplateCapabilities(Map.of("coder", List.of("git"), "tester", List.of("git", "browser"))),
                    reconnectTime()),
            this, this,
            clients,
            (token, _) -> new Verification.Agent(token, token, Instant.MAX.minusSeconds(100)),
            (_, _, _) -> Future.succeededFuture(true), new PlainAnswers(answer -> answer), new NoMeters(), _ -> {},
            loads::add, every -> pace = every, this::now, () -> Instant.EPOCH,
            (_, _) -> Future.failedFuture("no operator"), new DirectMemory(this::memory)), _ -> {});
    /** What the leader has registered for the agents' streams; null: it does not lead any more. */
    protected @Nullable AgentSessions registered;
    /** The release of the agents that register next. */
    protected String release = Release.VERSION;
    protected RaftGroup group = new UnchangingGroup();
    /** The interval at which the leader wants to be called, in milliseconds. */
    protected long pace;
    protected boolean certain = true;
    protected VolumeBudget volume = new VolumeBudget(10L << 30, 10L << 30);
    protected long time = 1_000;
    protected long connections;

    @BeforeEach
    protected void lead() {
        apply(new LedgerCommand.UpdateTrust(new Trust("i", "a", "n", "s", "u", "j", "{}")));
        apply(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 2)), Long.MAX_VALUE));
        leader.leading(1, new LedgerView(ledger.image(), Step.NEVER));
        commit();
    }

    protected Future<MemoryReply> memory(MemoryCommand command) {
        return Future.failedFuture("no memory");
    }

    protected ApplyResult apply(LedgerCommand command) {
        return ledger.apply(new LedgerEntry(1, 1, ++time, time, 42, List.of(command)));
    }

    /** Commits all waiting commands, and those that follow from them. */
    protected void commit() {
        while (!proposals.isEmpty()) {
            commitNext();
        }
    }

    protected void commitNext() {
        var next = proposals.removeFirst();
        var applied = apply(next.command());
        leader.applied(applied);
        next.promise().complete(applied.results().getFirst());
    }

    /** Tests of lost agents do not wait for agents that have never connected. */
    protected Duration reconnectTime() {
        return Duration.ZERO;
    }

    protected SessionId register(String process, io.claudeflow.swarm.mesh.agent.v1.Step... running) {
        return register(Register.newBuilder().setSession(process).addAllRunning(List.of(running)));
    }

    /** Declares an agent and registers it; its pod is {@code pod-<uid>}. */
    protected SessionId join(String uid, String type) {
        return join(uid, type, Map.of());
    }

    protected SessionId join(String uid, String type, Map<String, String> labels) {
        leader.applied(apply(new LedgerCommand.DeclareAgents(List.of(new AgentDeclaration(uid, uid, "pod-" + uid, type,
                50, List.of(), List.of(), labels, 2, true, 1, null)), null)));
        return register(uid, Register.newBuilder().setSession(uid));
    }

    protected SessionId register(Register.Builder register) {
        return register("a", register);
    }

    protected SessionId register(String uid, Register.Builder register) {
        var id = new SessionId(0, ++connections);
        sessions().opened(id);
        sessions().frames(id, List
                .of(AgentFrame.newBuilder().setRegister(register.setToken("pod-" + uid).setVersion(release)).build()));
        return id;
    }

    protected AgentSessions sessions() {
        return Objects.requireNonNull(registered);
    }

    /** The sample of the load that the leader publishes a second later. */
    protected LoadSample nextLoad() {
        time += 1_000;
        leader.tick();
        commit();
        return loads.getLast();
    }

    protected void submit(String uid) {
        var answer = leader.role()
                .handle(Fixtures.submitTask(uid, TaskOrigin.CLIENT, "ns", uid, "", 1, Samples.SPEC, ""));
        assertFalse(answer.failed());
    }

    @Override
    public Future<LedgerResult> submit(LedgerCommand command) {
        var proposal = new Proposal(command, Promise.promise());
        proposals.add(proposal);
        return proposal.promise().future();
    }

    @Override
    public boolean certain() {
        return certain;
    }

    @Override
    public long now() {
        return time;
    }

    @Override
    public VolumeBudget volume() {
        return volume;
    }

    @Override
    public List<Integer> voters() {
        return List.of(0);
    }

    @Override
    public RaftGroup group() {
        return group;
    }

    @Override
    public Future<Void> start(Listener listener) {
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> start() {
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> stop(Duration deadline) {
        return Future.succeededFuture();
    }

    @Override
    public void leader(int ordinal, long term, @Nullable AgentSessions sessions) {
        registered = sessions;
    }

    @Override
    public void send(SessionId session, GatewayFrame frame) {
        sent.add(frame);
        told.computeIfAbsent(session, _ -> new ArrayList<>()).add(frame);
    }

    @Override
    public void close(SessionId session) {}
}
