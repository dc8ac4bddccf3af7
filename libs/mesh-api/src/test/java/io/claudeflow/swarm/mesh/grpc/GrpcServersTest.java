package io.claudeflow.swarm.mesh.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.mesh.agent.v1.AgentFrames;
import io.claudeflow.swarm.mesh.agent.v1.AgentGatewayGrpcClient;
import io.claudeflow.swarm.mesh.agent.v1.AgentGatewayGrpcService;
import io.claudeflow.swarm.mesh.agent.v1.AgentGatewayService;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrames;
import io.claudeflow.swarm.mesh.peer.v1.JoinReply;
import io.claudeflow.swarm.mesh.peer.v1.JoinRequest;
import io.claudeflow.swarm.mesh.peer.v1.PeerFrames;
import io.claudeflow.swarm.mesh.peer.v1.PeerGatewayGrpcClient;
import io.claudeflow.swarm.mesh.peer.v1.PeerGatewayGrpcService;
import io.claudeflow.swarm.mesh.task.v1.ClientFrames;
import io.claudeflow.swarm.mesh.task.v1.TaskFrames;
import io.claudeflow.swarm.mesh.task.v1.TasksGrpcClient;
import io.claudeflow.swarm.mesh.task.v1.TasksGrpcService;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.InvalidStatusException;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.StatusException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Servers that are written against the base classes of release 0.2.0. */
class GrpcServersTest {
    private final Vertx vertx = Vertx.vertx();
    private final GrpcServer server = GrpcServer.server(vertx);
    private final GrpcClient client = GrpcClient.client(vertx);
    private final SocketAddress address = SocketAddress.inetSocketAddress(
            vertx.createHttpServer().requestHandler(server).listen(0, "127.0.0.1").await().actualPort(), "127.0.0.1");
    private final PeerGatewayGrpcService peer = new PeerGatewayGrpcService() {
        @Override
        public Future<JoinReply> joinGroup(JoinRequest request) {
            return Future.succeededFuture(JoinReply.getDefaultInstance());
        }

        @Override
        public Future<ReadStream<PeerFrames>> relay(ReadStream<PeerFrames> request) {
            return Future.succeededFuture(request);
        }
    };

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void aSubclassServesAllItsMethods() {
        server.addService(peer);
        assertEquals(JoinReply.getDefaultInstance(),
                call(PeerGatewayGrpcClient.JoinGroup, JoinRequest.getDefaultInstance()));
        assertEquals(PeerFrames.getDefaultInstance(),
                call(PeerGatewayGrpcClient.Relay, PeerFrames.getDefaultInstance()));
    }

    @Test
    void aBuilderServesOnlyTheSelectedMethods() {
        server.addService(PeerGatewayGrpcService.builder(peer).bind(PeerGatewayGrpcService.JoinGroup).build());
        assertEquals(JoinReply.getDefaultInstance(),
                call(PeerGatewayGrpcClient.JoinGroup, JoinRequest.getDefaultInstance()));
        assertEquals(GrpcStatus.UNIMPLEMENTED, refusal(PeerGatewayGrpcClient.Relay, PeerFrames.getDefaultInstance()));
    }

    @Test
    void aSubclassWritesTheResponseItself() {
        new TasksGrpcService() {
            @Override
            protected void work(ReadStream<ClientFrames> request, WriteStream<TaskFrames> response) {
                response.end(TaskFrames.getDefaultInstance()).onFailure(Throwable::printStackTrace);
            }
        }.bind(server);
        assertEquals(TaskFrames.getDefaultInstance(), call(TasksGrpcClient.Work, ClientFrames.getDefaultInstance()));
    }

    @Test
    void aFailureReachesTheClient() {
        server.addService(AgentGatewayGrpcService.of(new AgentGatewayService() {
            @Override
            public Future<ReadStream<GatewayFrames>> session(ReadStream<AgentFrames> request) {
                return Future.failedFuture(new StatusException(GrpcStatus.PERMISSION_DENIED));
            }
        }));
        assertEquals(GrpcStatus.PERMISSION_DENIED,
                refusal(AgentGatewayGrpcClient.Session, AgentFrames.getDefaultInstance()));
    }

    private <I, O> O call(ServiceMethod<O, I> method, I message) {
        return Future.<O>future(reply -> vertx.runOnContext(_ -> client.request(address, method)
                .compose(request -> request.send(message).compose(response -> response.last()))
                .onComplete(reply))).await();
    }

    private <I> GrpcStatus refusal(ServiceMethod<?, I> method, I message) {
        return assertThrows(InvalidStatusException.class, () -> call(method, message)).actualStatus();
    }
}
