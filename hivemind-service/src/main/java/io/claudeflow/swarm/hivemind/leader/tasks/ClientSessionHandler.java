package io.claudeflow.swarm.hivemind.leader.tasks;

import io.claudeflow.swarm.hivemind.leader.callers.CallerAuthenticator;
import io.claudeflow.swarm.hivemind.leader.callers.CallerIdentity;
import io.claudeflow.swarm.hivemind.leader.callers.TokenExpiryGrace;
import io.claudeflow.swarm.hivemind.leader.term.LeaderConfig;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.client.ClientTask;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.ClientTransport;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.Submitted.Outcome;
import io.claudeflow.swarm.mesh.task.v1.Cancel;
import io.claudeflow.swarm.mesh.task.v1.ClientFrame;
import io.claudeflow.swarm.mesh.task.v1.Hello;
import io.claudeflow.swarm.mesh.task.v1.Submit;
import io.claudeflow.swarm.mesh.task.v1.TaskFrame;
import io.vertx.core.AsyncResult;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the streams of clients that submit over gRPC: authenticates them, submits their tasks, and reports when a task is stored and when
 * it has ended. A stream's requests are forgotten when it closes; the client repeats unanswered ones on its next stream.
 */
public final class ClientSessionHandler {
    /** Most clients at a time; further ones are refused. */
    static final int MAX_CLIENTS = 256;
    /** Most outstanding requests of one client. */
    static final int CREDIT = 4_096;

    private static final Logger LOG = LoggerFactory.getLogger(ClientSessionHandler.class);
    private static final int MAX_NAME_CHARS = 253;
    private static final int MAX_REASON_CHARS = 1_024;
    private static final int MAX_TRACEPARENT_CHARS = 64;

    private final LeaderConfig config;
    private final LedgerView view;
    private final TermProposer log;
    private final ClientTransport clientTransport;
    private final CallerAuthenticator callers;
    private final TaskSubmissions submissions;
    private final Map<Long, ConnectedClient> byStream = new HashMap<>();
    private final Map<String, ConnectedClient> bySession = new HashMap<>();
    private final Set<Long> refused = new HashSet<>();

    public ClientSessionHandler(LeaderConfig config, LedgerView view, TermProposer log, ClientTransport clientTransport,
            CallerAuthenticator callers,
            TaskSubmissions submissions) {
        this.config = config;
        this.view = view;
        this.log = log;
        this.clientTransport = clientTransport;
        this.callers = callers;
        this.submissions = submissions;
    }

    public void said(long stream, List<ClientFrame> frames) {
        for (var frame : frames) {
            var client = byStream.get(stream);
            if (refused.contains(stream)) {
                return;
            }
            if (client == null) {
                hello(stream, frame);
            } else {
                take(client, frame);
            }
        }
    }

    public void left(long stream) {
        refused.remove(stream);
        var client = byStream.remove(stream);
        if (client != null) {
            bySession.remove(client.session, client);
        }
    }

    /** Number of clients with an open session. */
    public int connected() {
        return bySession.size();
    }

    // Opening.

    private void hello(long stream, ClientFrame frame) {
        if (!frame.hasHello()) {
            refuse(stream, ErrorCode.INVALID.name(), "the first frame is not Hello");
            return;
        }
        var hello = frame.getHello();
        if (!ClientTask.isSession(hello.getSession())) {
            refuse(stream, ErrorCode.INVALID.name(), "session: is not a UUID in lower case");
            return;
        }
        try {
            open(stream, hello, callers.of(hello.getToken()));
        } catch (SwarmException e) {
            refuse(stream, e.code().name(), e.getMessage());
        }
    }

    /** Opens the session in the ledger: that gives it one owner, and the commit proves that this replica leads. */
    private void open(long stream, Hello hello, CallerIdentity who) {
        var former = bySession.get(hello.getSession());
        if (former == null && byStream.size() >= MAX_CLIENTS) {
            refuse(stream, "TooManyClients", MAX_CLIENTS + " clients are connected already: try again later");
            return;
        }
        var client = new ConnectedClient(stream, hello.getSession(), who);
        byStream.put(stream, client);
        log.submit(new LedgerCommand.Settle(client.session, who.submitter(), 0)).onComplete(written -> {
            if (byStream.get(stream) != client) {
                return;
            }
            if (written.failed()) {
                refuse(stream, code(written.cause()), written.cause().getMessage());
            } else if (written.result() instanceof LedgerResult.Refused(var code, var message)) {
                refuse(stream, code.name(), message);
            } else {
                welcome(client);
            }
        });
    }

    private void welcome(ConnectedClient client) {
        var former = bySession.put(client.session, client);
        if (former != null) {
            refuse(former.stream, "Superseded", "a newer stream of the same session took over");
        }
        client.welcomed = true;
        clientTransport.send(client.stream, ClientFrames.welcome(config.ordinal(), CREDIT));
        LOG.atInfo()
                .addKeyValue("submitter", client.caller.submitter())
                .addKeyValue("session", client.session)
                .log("client welcomed");
    }

    private void refuse(long stream, String code, @Nullable String message) {
        LOG.atInfo()
                .addKeyValue("client", stream)
                .addKeyValue("code", code)
                .addKeyValue("reason", message)
                .log("client refused");
        left(stream);
        refused.add(stream);
        clientTransport.send(stream, ClientFrames.refused(code, message == null ? "" : message));
        clientTransport.close(stream);
    }

    // Requests.

    private void take(ConnectedClient client, ClientFrame frame) {
        switch (frame.getBodyCase()) {
            case HELLO -> refuse(client.stream, ErrorCode.INVALID.name(), "Hello was said already");
            case SUBMIT -> submit(client, frame.getSubmit());
            case CANCEL -> cancel(client, frame.getCancel());
            case SETTLE -> {
                if (client.welcomed && frame.getSettle().getUpTo() > 0) {
                    log.note(new LedgerCommand.Settle(client.session, client.caller.submitter(),
                            frame.getSettle().getUpTo()));
                }
            }
            case BODY_NOT_SET -> LOG.atDebug().addKeyValue("client", client.stream).log("a frame of an unknown type");
        }
    }

    private void submit(ConnectedClient client, Submit submit) {
        long request = submit.getRequest();
        var uid = new ClientTask(client.session, request).uid();
        if (!client.welcomed || request < 1) {
            reject(client, request, ErrorCode.INVALID, "requests are counted from 1 and said after Welcome");
        } else if (client.outstanding.size() >= CREDIT && !client.outstanding.containsKey(uid)) {
            reject(client, request, ErrorCode.EXHAUSTED, CREDIT + " requests are outstanding: wait for one to end");
        } else {
            try {
                var about = about(client, uid, submit);

                client.outstanding.put(uid, request);
                submissions.submit(about).onComplete(written -> submitted(client, request, uid, written));
            } catch (SwarmException e) {
                reject(client, request, e.code(), String.valueOf(e.getMessage()));
            } catch (IllegalArgumentException e) {
                reject(client, request, ErrorCode.INVALID, String.valueOf(e.getMessage()));
            }
        }
    }

    private Task.About about(ConnectedClient client, String uid, Submit submit) {
        var name = submit.getName();
        if (name.length() > MAX_NAME_CHARS || submit.getTraceparent().length() > MAX_TRACEPARENT_CHARS) {
            throw new IllegalArgumentException("name or traceparent: is longer than " + MAX_NAME_CHARS + " or "
                    + MAX_TRACEPARENT_CHARS + " characters");
        }
        var task = ClientFrames.task(submit.getWork(), client.caller.agentUid() == null);
        return submissions.about(uid, name.isEmpty() ? task.name() : name, client.caller.submitter(),
                submissions.withFullName(task.spec()), submit.getTraceparent(), "");
    }

    private void submitted(ConnectedClient client, long request, String uid, AsyncResult<LedgerResult> written) {
        // Its end was reported already, or the stream is closed.
        if (!client.outstanding.containsKey(uid) || byStream.get(client.stream) != client) {
            return;
        }
        if (written.failed()) {
            client.outstanding.remove(uid);
            var cause = written.cause();
            say(client, ClientFrames.rejected(request, code(cause), String.valueOf(cause.getMessage())));
        } else if (written.result() instanceof LedgerResult.Refused(var code, var message)) {
            client.outstanding.remove(uid);
            reject(client, request, code, message);
        } else if (written.result() instanceof LedgerResult.Submitted(var outcome, _)) {
            say(client, ClientFrames.accepted(request, uid, outcome != Outcome.ACCEPTED));
            if (outcome == Outcome.FINISHED) {
                client.outstanding.remove(uid);
                var task = view.task(uid);
                var end = task == null ? null : task.outcome();
                say(client, task == null || end == null
                        ? ClientFrames.forgotten(request, uid)
                        : ClientFrames.finished(request, task, end, view.decision(task.uid())));
            }
        }
    }

    private void cancel(ConnectedClient client, Cancel cancel) {
        var uid = new ClientTask(client.session, cancel.getRequest()).uid();
        var task = view.task(uid);
        boolean theirs = task == null
                ? client.outstanding.containsKey(uid)
                : task.about().submitter().equals(client.caller.submitter());
        if (theirs) {
            var reason = cancel.getReason();
            log.note(new LedgerCommand.Cancel(uid,
                    reason.length() > MAX_REASON_CHARS ? reason.substring(0, MAX_REASON_CHARS) : reason));
        }
    }

    private void reject(ConnectedClient client, long request, ErrorCode code, String message) {
        say(client, ClientFrames.rejected(request, code.name(), message));
    }

    private void say(ConnectedClient client, TaskFrame frame) {
        clientTransport.send(client.stream, frame);
    }

    private static String code(Throwable cause) {
        return cause instanceof SwarmException known ? known.code().name() : ErrorCode.INTERNAL.name();
    }

    // Events.

    /** A task has ended: tells the client that submitted it. */
    public void ended(Task task) {
        var from = ClientTask.of(task.about());
        var client = from == null ? null : bySession.get(from.session());
        var end = task.outcome();
        if (client != null && end != null) {
            var request = client.outstanding.remove(task.uid());
            if (request != null) {
                say(client, ClientFrames.finished(request, task, end, view.decision(task.uid())));
            }
        }
    }

    /** An agent was declared: if its pod is another one, closes the streams that were opened with the former pod's token. */
    public void declared(Agent agent) {
        revoke(agent.uid(), agent.declaration().podUid());
    }

    /** An agent's pod is gone: closes its streams. */
    public void gone(String agentUid) {
        revoke(agentUid, null);
    }

    private void revoke(String agentUid, @Nullable String live) {
        for (var client : List.copyOf(byStream.values())) {
            if (agentUid.equals(client.caller.agentUid()) && (live == null || !live.equals(client.caller.podUid()))) {
                refuse(client.stream, ErrorCode.UNAUTHENTICATED.name(), "the pod is no longer declared as an agent");
            }
        }
    }

    /** Closes streams with expired tokens; their clients reconnect with a new one. */
    public void tick(Instant wall) {
        for (var client : List.copyOf(byStream.values())) {
            if (TokenExpiryGrace.over(client.caller.expires(), wall)) {
                refuse(client.stream, ErrorCode.UNAUTHENTICATED.name(), "the token has expired: come with a new one");
            }
        }
    }
}
