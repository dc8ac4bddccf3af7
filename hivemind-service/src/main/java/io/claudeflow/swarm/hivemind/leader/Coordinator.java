package io.claudeflow.swarm.hivemind.leader;

import io.claudeflow.swarm.hivemind.ledger.ApplyResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.port.JoinGroupTransport;
import io.claudeflow.swarm.hivemind.port.LeaderServices;
import io.claudeflow.swarm.hivemind.port.LedgerLog;
import io.claudeflow.swarm.hivemind.port.Role;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.vertx.core.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes this replica's role when the log reports who leads, and tells the transports. While the replica leads, its role is a
 * {@link Leadership}, one for each term; else the role only names the leader.
 */
public final class Coordinator implements LedgerLog.Listener {
    /** The shortest interval at which the leader needs {@link #tick}, in milliseconds. */
    public static final long TICK_MILLIS = 50;

    private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);

    private final LeaderDependencies needs;
    private final Consumer<Throwable> fatal;
    private Role role = new Follower(-1);
    private volatile boolean ready;
    /** The end of {@code LeaderConfig.reconnectTime}, which begins when this process first knows a leader; null before that. */
    private @Nullable Long reconnectDeadline;

    /** Names the leader; -1: unknown. */
    private record Follower(int leader) implements Role {
        @Override
        public Future<HivemindReply> handle(HivemindCommand command) {
            return Future.succeededFuture(new HivemindReply.NotLeader(leader));
        }

        @Override
        public JoinGroupTransport.Answer join(JoinGroupTransport.Request request) {
            return new JoinGroupTransport.Answer.Ask(leader);
        }

        @Override
        public @Nullable LeaderServices services() {
            return null;
        }
    }

    /** @param fatal called when the replica cannot go on */
    public Coordinator(LeaderDependencies needs, Consumer<Throwable> fatal) {
        this.needs = needs;
        this.fatal = fatal;
    }

    @Override
    public void leading(long term, LedgerView view) {
        var leadership = new Leadership(needs, view, term, startReconnectTime());
        become(leadership);
        ready = true;
        LOG.atInfo()
                .addKeyValue("term", term)
                .addKeyValue("tasks", view.tasks().size())
                .addKeyValue("agents", view.agents().size())
                .log("this replica leads");
        leadership.begin();
        int ordinal = needs.config().ordinal();
        needs.agentTransport().leader(ordinal, term, leadership);
        needs.clientTransport().leader(ordinal, leadership);
        leadership.publish();
    }

    @Override
    public void applied(ApplyResult entry) {
        if (role instanceof Leadership leadership) {
            leadership.applied(entry);
        }
    }

    @Override
    public void following(int leader, long term) {
        LOG.atInfo().addKeyValue("leader", leader).addKeyValue("term", term).log("this replica follows");
        follow(leader, term);
    }

    @Override
    public void failed(Throwable cause) {
        resign();
        fatal.accept(cause);
    }

    /** Stops the replica: it does not lead any more, and clients are sent away. */
    public void stop() {
        resign();
        ready = false;
        needs.clientTransport().leader(-1, null);
    }

    /** Ends the term, if this replica leads. Who leads next is unknown. */
    private void resign() {
        if (role instanceof Leadership) {
            follow(-1, -1);
        }
    }

    private void follow(int leader, long term) {
        become(new Follower(leader));
        ready = leader >= 0;
        if (ready) {
            startReconnectTime();
        }
        needs.agentTransport().leader(leader, term, null);
        needs.clientTransport().leader(leader, null);
    }

    /** Starts the time for reconnecting, unless it has started already, and returns its end. */
    private long startReconnectTime() {
        if (reconnectDeadline == null) {
            reconnectDeadline = needs.millis().getAsLong() + needs.config().reconnectTime().toMillis();
        }
        return reconnectDeadline;
    }

    private void become(Role next) {
        var former = role;
        role = next;
        if (former instanceof Leadership leadership) {
            leadership.end();
        }
    }

    /** What answers requests at present; ask again for each request. */
    public Role role() {
        return role;
    }

    /** Whether this replica leads or knows the leader. Any thread. */
    public boolean ready() {
        return ready;
    }

    /** Does what is due; call it every {@link #TICK_MILLIS}. */
    public void tick() {
        if (role instanceof Leadership leadership) {
            leadership.tick();
        }
    }
}
