package io.claudeflow.swarm.mesh.peer.v1;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.claudeflow.swarm.mesh.grpc.ServiceHandlers;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.Service;
import java.util.ArrayList;
import java.util.List;

/** The server's side of PeerGateway. It has the members that the generator of Vert.x 5.0 writes, whose own code does not compile with Vert.x 5.2. */
public class PeerGatewayGrpcService extends PeerGatewayService implements Service {
    public static final ServiceName SERVICE_NAME = ServiceName.create("swarm.peer.v1", "PeerGateway");
    public static final ServiceDescriptor SERVICE_DESCRIPTOR = PeerProto.getDescriptor()
            .findServiceByName("PeerGateway");
    public static final ServiceMethod<PeerFrames, PeerFrames> Relay = ServiceMethod.server(SERVICE_NAME, "Relay",
            GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(PeerFrames.getDefaultInstance()));
    public static final ServiceMethod<JoinRequest, JoinReply> JoinGroup = ServiceMethod.server(SERVICE_NAME,
            "JoinGroup", GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(JoinRequest.getDefaultInstance()));

    public static List<ServiceMethod<?, ?>> all() {
        return new ArrayList<>(List.of(Relay, JoinGroup));
    }

    public static Service of(PeerGatewayService service) {
        return new ServiceHandlers(SERVICE_NAME, SERVICE_DESCRIPTOR)
                .bind(Relay, call -> service.relay(call, call.response()))
                .bind(JoinGroup, call -> call.handler(request -> service.joinGroup(request, (reply,
                        failure) -> (failure == null ? call.response().end(reply) : Future.failedFuture(failure))
                                .onFailure(call.response()::fail))))
                .build();
    }

    public static Builder builder(PeerGatewayService service) {
        return new Builder(of(service));
    }

    public void bind(GrpcServer server) {
        server.addService(of(this));
    }

    @Override
    public ServiceName name() {
        return SERVICE_NAME;
    }

    @Override
    public ServiceDescriptor descriptor() {
        return SERVICE_DESCRIPTOR;
    }

    @Override
    public List<ServiceMethod<?, ?>> methods() {
        return all();
    }

    @Override
    public <I, O> Handler<GrpcServerRequest<I, O>> handler(ServiceMethod<I, O> method) {
        return of(this).handler(method);
    }

    /** Selects the methods that are served. */
    public static class Builder extends ServiceHandlers {
        private final Service whole;

        private Builder(Service whole) {
            super(SERVICE_NAME, SERVICE_DESCRIPTOR);
            this.whole = whole;
        }

        public Builder bind(List<ServiceMethod<?, ?>> methods) {
            methods.forEach(method -> copy(method, whole));
            return this;
        }

        public Builder bind(ServiceMethod<?, ?>... methods) {
            return bind(List.of(methods));
        }
    }
}
