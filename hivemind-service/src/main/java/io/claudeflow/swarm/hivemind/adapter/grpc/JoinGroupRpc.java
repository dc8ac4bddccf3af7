package io.claudeflow.swarm.hivemind.adapter.grpc;

import io.claudeflow.swarm.hivemind.port.JoinGroupTransport.Answer;
import io.claudeflow.swarm.hivemind.port.JoinGroupTransport.Request;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.grpc.GrpcCalls;
import io.claudeflow.swarm.mesh.peer.v1.JoinDone;
import io.claudeflow.swarm.mesh.peer.v1.JoinOpen;
import io.claudeflow.swarm.mesh.peer.v1.JoinReply;
import io.claudeflow.swarm.mesh.peer.v1.JoinRequest;
import io.claudeflow.swarm.mesh.peer.v1.PeerGatewayGrpcClient;
import io.claudeflow.swarm.mesh.peer.v1.PeerHello;
import io.vertx.core.Future;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The client and server side of the RPC JoinGroup on the peers' port. */
final class JoinGroupRpc {
    private static final long DEADLINE = 2_000;

    private JoinGroupRpc() {}

    static Future<Answer> ask(GrpcClient client, SocketAddress address, PeerHello hello, Request request) {
        var message = JoinRequest.newBuilder()
                .setHello(hello)
                .setPeerId(request.peerId())
                .setAddress(request.address())
                .setOpen(request.open())
                .build();
        return GrpcCalls.call(client, address, PeerGatewayGrpcClient.JoinGroup)
                .compose(call -> call.send(message))
                .compose(JoinGroupRpc::reply)
                .timeout(DEADLINE, TimeUnit.MILLISECONDS);
    }

    private static Future<Answer> reply(GrpcClientResponse<JoinRequest, JoinReply> response) {
        return response.last().map(reply -> switch (reply.getBodyCase()) {
            case LEADER -> new Answer.Ask(reply.getLeader());
            case WAIT -> new Answer.Wait(reply.getWait());
            case OPEN -> new Answer.Open();
            case MEMBER -> new Answer.Member();
            case BODY_NOT_SET -> throw new SwarmException(ErrorCode.INTERNAL, "the answer to JoinGroup is empty");
        });
    }

    /** Answers a call, or refuses it if the caller does not belong to this group. */
    static void accept(GrpcServerRequest<JoinRequest, JoinReply> call, PeerStreams peers,
            Function<Request, Answer> joinRequests) {
        var reset = StreamReset.ofCurrentCall();
        call.handler(message -> {
            var refusal = peers.refusal(message.getHello());
            var response = call.response();
            var done = refusal != null
                    ? response.status(GrpcStatus.PERMISSION_DENIED).statusMessage(refusal).end()
                    : response.end(
                            message(joinRequests.apply(new Request(message.getHello().getReplica(), message.getPeerId(),
                                    message.getAddress(), message.getOpen()))));
            done.onFailure(_ -> reset.send());
        });
    }

    private static JoinReply message(Answer answer) {
        var reply = JoinReply.newBuilder();
        switch (answer) {
            case Answer.Ask(var leader) -> reply.setLeader(leader);
            case Answer.Wait(var reason) -> reply.setWait(reason);
            case Answer.Open() -> reply.setOpen(JoinOpen.getDefaultInstance());
            case Answer.Member() -> reply.setMember(JoinDone.getDefaultInstance());
        }
        return reply.build();
    }
}
