package io.claudeflow.swarm.mesh.grpc;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.vertx.core.Handler;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.Service;
import io.vertx.grpc.server.ServiceBuilder;
import java.util.ArrayList;
import java.util.List;

/** Builds a gRPC service. A service from the builder of Vert.x 5.2.3 does not list its methods, so a server would answer none of them. */
public class ServiceHandlers implements ServiceBuilder {
    private final ServiceBuilder handlers;
    private final List<ServiceMethod<?, ?>> methods = new ArrayList<>();

    public ServiceHandlers(ServiceName name, ServiceDescriptor descriptor) {
        handlers = Service.service(name, descriptor);
    }

    @Override
    public <I, O> ServiceBuilder bind(ServiceMethod<I, O> method, Handler<GrpcServerRequest<I, O>> handler) {
        handlers.bind(method, handler);
        methods.add(method);
        return this;
    }

    /** Binds the method to the handler that another service has for it. */
    protected final <I, O> void copy(ServiceMethod<I, O> method, Service from) {
        bind(method, from.handler(method));
    }

    @Override
    public Service build() {
        var built = handlers.build();
        return new Listed(built.name(), built.descriptor(), List.copyOf(methods), built);
    }

    private record Listed(ServiceName name, ServiceDescriptor descriptor, List<ServiceMethod<?, ?>> methods,
            Service handlers) implements Service {
        @Override
        public <I, O> Handler<GrpcServerRequest<I, O>> handler(ServiceMethod<I, O> method) {
            return handlers.handler(method);
        }
    }
}
