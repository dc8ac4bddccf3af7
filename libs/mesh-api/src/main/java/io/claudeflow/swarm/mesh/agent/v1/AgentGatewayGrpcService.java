package io.claudeflow.swarm.mesh.agent.v1;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.claudeflow.swarm.mesh.grpc.ServiceHandlers;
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

/** The server's side of AgentGateway. It has the members that the generator of Vert.x 5.0 writes, whose own code does not compile with Vert.x 5.2. */
public class AgentGatewayGrpcService extends AgentGatewayService implements Service {
    public static final ServiceName SERVICE_NAME = ServiceName.create("swarm.agent.v1", "AgentGateway");
    public static final ServiceDescriptor SERVICE_DESCRIPTOR = AgentProto.getDescriptor()
            .findServiceByName("AgentGateway");
    public static final ServiceMethod<AgentFrames, GatewayFrames> Session = ServiceMethod.server(SERVICE_NAME,
            "Session", GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(AgentFrames.getDefaultInstance()));

    public static List<ServiceMethod<?, ?>> all() {
        return new ArrayList<>(List.of(Session));
    }

    public static Service of(AgentGatewayService service) {
        return new ServiceHandlers(SERVICE_NAME, SERVICE_DESCRIPTOR)
                .bind(Session, call -> service.session(call, call.response()))
                .build();
    }

    public static Builder builder(AgentGatewayService service) {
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
