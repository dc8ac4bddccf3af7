package io.claudeflow.swarm.memory.adapter.etcd;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.memory.adapter.etcd.v3.AuthUserGrantRoleRequest;
import io.claudeflow.swarm.memory.adapter.etcd.v3.AuthenticateResponse;
import io.claudeflow.swarm.memory.adapter.etcd.v3.Credentials;
import io.claudeflow.swarm.memory.adapter.etcd.v3.Nothing;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.mesh.grpc.GrpcCalls;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.client.InvalidStatusException;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Calls etcd as its user root, which alone may run maintenance. An etcd without authentication is new: the first gateway that connects sets
 * the password and enables authentication.
 *
 * <p>Used on one Vert.x context. Failures: Unavailable or Exhausted (nothing was done), Indeterminate (a transaction got no answer),
 * MemoryFull, Invalid (etcd will never accept this request), Internal (an administrator has to look at etcd).
 */
final class EtcdCalls {
    private static final String ROOT = "root";
    /** The maximum number of unanswered requests. */
    private static final int MAX_OUTSTANDING_REQUESTS = 8_192;

    private final GrpcClient client;
    private final EtcdEndpoints members;
    private final String password;
    private final Duration deadline;
    /** The user's token; null: a login is needed, as after every lost connection, because there may be a new etcd now. */
    private volatile @Nullable Future<String> token;
    private int outstanding;

    /** @param addresses of the members that may be called */
    EtcdCalls(Vertx vertx, List<String> addresses, String password, Duration deadline) {
        this(vertx, new EtcdEndpoints(addresses), password, deadline);
    }

    private EtcdCalls(Vertx vertx, EtcdEndpoints members, String password, Duration deadline) {
        this.client = GrpcCalls.client(vertx, GrpcCalls.MESSAGE, Certificates.NONE);
        this.members = members;
        this.password = password;
        this.deadline = deadline;
    }

    /** A client with its own connections, which moves to another member together with this one. It must be closed separately. */
    EtcdCalls withDeadline(Vertx vertx, Duration other) {
        return new EtcdCalls(vertx, members, password, other);
    }

    Future<Void> close() {
        return client.close();
    }

    <Q, A> Future<A> call(ServiceMethod<A, Q> method, Q message) {
        if (outstanding >= MAX_OUTSTANDING_REQUESTS) {
            return Future.failedFuture(
                    new SwarmException(ErrorCode.EXHAUSTED, "too many requests wait for the memory's etcd: ask again"));
        }
        outstanding++;
        var mine = token();
        return mine.compose(word -> send(method, message, word))
                .recover(cause -> tokenIsOver(cause)
                        ? loggedOut(mine).compose(word -> send(method, message, word))
                        : Future.failedFuture(cause))
                .onComplete(_ -> outstanding--);
    }

    private Future<String> token() {
        var known = token;
        if (known != null && !known.failed()) {
            return known;
        }
        var asked = logIn().recover(cause -> refused(cause, GrpcStatus.FAILED_PRECONDITION)
                ? closeDoor().compose(_ -> logIn())
                : Future.failedFuture(cause)).map(AuthenticateResponse::getToken);
        token = asked;
        return asked;
    }

    private Future<String> loggedOut(Future<String> former) {
        if (token == former) {
            token = null;
        }
        return token();
    }

    /** etcd forgets tokens when it restarts and when they are unused for minutes, and rejects tokens from before a change of its users. */
    private static boolean tokenIsOver(Throwable cause) {
        return refused(cause, GrpcStatus.UNAUTHENTICATED) || refused(cause, GrpcStatus.INVALID_ARGUMENT)
                && String.valueOf(cause.getMessage()).contains("revision of auth store is old");
    }

    private Future<AuthenticateResponse> logIn() {
        return send(EtcdMethods.AUTHENTICATE, root(), null);
    }

    private Credentials root() {
        return Credentials.newBuilder().setName(ROOT).setPassword(password).build();
    }

    private Future<?> closeDoor() {
        var role = AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT).build();
        // Errors are ignored, because another gateway may be doing the same; then the user exists already, with the same password.
        return send(EtcdMethods.USER_ADD, root(), null)
                .transform(_ -> send(EtcdMethods.USER_GRANT_ROLE, role, null))
                .transform(_ -> send(EtcdMethods.AUTH_ENABLE, Nothing.getDefaultInstance(), null))
                .otherwiseEmpty();
    }

    /** Opens a call to the first member that can be reached. */
    private <Q, A> Future<Call<Q, A>> open(ServiceMethod<A, Q> method, int tries) {
        var member = members.asked();
        return GrpcCalls.call(client, member, method).map(opened -> new Call<>(member, opened)).recover(cause -> {
            members.leave(member);
            return tries > 1
                    ? open(method, tries - 1)
                    : Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                            "the memory's etcd cannot be reached at the moment: ask again", cause));
        });
    }

    private record Call<Q, A>(SocketAddress member, GrpcClientRequest<Q, A> request) {}

    private <Q, A> Future<A> send(ServiceMethod<A, Q> method, Q message, @Nullable String token) {
        return open(method, members.count())
                .compose(opened -> {
                    var call = opened.request();
                    call.connection().closeHandler(_ -> this.token = null);
                    if (token != null) {
                        call.headers().set("token", token);
                    }
                    return call.send(message)
                            .compose(response -> response.last()
                                    .recover(cause -> Future.failedFuture(failure(method, cause, response))))
                            .timeout(deadline.toMillis(), TimeUnit.MILLISECONDS)
                            .recover(cause -> Future.failedFuture(
                                    cause instanceof SwarmException ? cause : unanswered(method, cause, call)))
                            .onFailure(cause -> {
                                if (!well(cause)) {
                                    members.leave(opened.member());
                                }
                            });
                });
    }

    /**
     * Sends one request and receives a stream of answers; completes when the stream ends. A member without a leader ends the stream,
     * because it would receive no changes.
     *
     * @param each handles an answer; false cancels the stream
     */
    <Q, A> Future<Void> follow(ServiceMethod<A, Q> method, Q message, Predicate<A> each) {
        return token().compose(word -> open(method, members.count()).compose(opened -> {
            var call = opened.request();
            call.headers().set("token", word).set("hasleader", "true");
            return call.write(message).compose(_ -> call.response()).compose(response -> {
                Promise<Void> over = Promise.promise();
                response.handler(answer -> {
                    if (!each.test(answer)) {
                        over.tryComplete();
                        call.cancel();
                    }
                });
                response.exceptionHandler(over::tryFail);
                response.endHandler(_ -> {
                    if (response.status() == GrpcStatus.OK) {
                        over.tryComplete();
                    } else {
                        over.tryFail(response.status() + ": " + response.statusMessage());
                    }
                });
                return over.future();
            }).onFailure(_ -> members.leave(opened.member()));
        }));
    }

    private static Throwable failure(ServiceMethod<?, ?> method, Throwable cause, GrpcClientResponse<?, ?> response) {
        if (!(cause instanceof InvalidStatusException refusal)) {
            return cause;
        }
        var words = String.valueOf(response.statusMessage());
        if (words.contains("space exceeded")) {
            return MemoryCodes.full();
        }
        return failed(refusal)
                ? new SwarmException(unknown(method), "the memory's etcd has failed: " + words, cause)
                : new SwarmException(remedy(method, refusal.actualStatus(), words),
                        "the memory's etcd refuses: " + words,
                        cause);
    }

    /** The error code for a rejected request, by what the caller can do about it. */
    private static ErrorCode remedy(ServiceMethod<?, ?> method, GrpcStatus status, String words) {
        return switch (status) {
            // etcd uses this status for too many requests, and gRPC for a message that is too large.
            case RESOURCE_EXHAUSTED -> words.contains("larger than max") ? ErrorCode.INVALID : ErrorCode.EXHAUSTED;
            // A wrong password is also reported as an invalid argument, but is not the fault of the client of the memory.
            case INVALID_ARGUMENT, OUT_OF_RANGE ->
                method.equals(EtcdMethods.AUTHENTICATE) ? ErrorCode.INTERNAL : ErrorCode.INVALID;
            case UNAUTHENTICATED, PERMISSION_DENIED, UNIMPLEMENTED, DATA_LOSS -> ErrorCode.INTERNAL;
            default -> ErrorCode.UNAVAILABLE;
        };
    }

    /** Whether the member itself has a problem, such as a missing leader, so that another one may succeed. */
    private static boolean failed(InvalidStatusException refusal) {
        return switch (refusal.actualStatus()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, UNKNOWN, INTERNAL -> true;
            default -> false;
        };
    }

    /** Closes a connection on which no answer came, so that no other call waits there. */
    private static SwarmException unanswered(ServiceMethod<?, ?> method, Throwable cause,
            GrpcClientRequest<?, ?> call) {
        call.connection().close().onFailure(_ -> {});
        return new SwarmException(unknown(method), "no answer from the memory's etcd: " + cause.getMessage(), cause);
    }

    /** The error code of a call that may or may not have been carried out: everything except transactions can be retried. */
    private static ErrorCode unknown(ServiceMethod<?, ?> method) {
        return method.equals(EtcdMethods.TXN) ? ErrorCode.INDETERMINATE : ErrorCode.UNAVAILABLE;
    }

    /** Whether etcd has answered and works normally. */
    private static boolean well(Throwable cause) {
        return SwarmException.hasCode(cause, MemoryCodes.FULL)
                || cause.getCause() instanceof InvalidStatusException refusal && !failed(refusal);
    }

    /** Whether etcd has answered with that status. */
    static boolean refused(Throwable cause, GrpcStatus status) {
        return cause.getCause() instanceof InvalidStatusException refusal && refusal.actualStatus() == status;
    }
}
