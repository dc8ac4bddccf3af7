package io.claudeflow.swarm.mesh.task.v1;

import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;

/** The methods of the service Tasks, for the {@code callHandler} of a gRPC server. */
public final class TasksGrpcService {
    public static final ServiceName SERVICE_NAME = ServiceName.create("swarm.task.v1", "Tasks");
    public static final ServiceMethod<ClientFrames, TaskFrames> Work = ServiceMethod.server(SERVICE_NAME, "Work",
            GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(ClientFrames.getDefaultInstance()));

    private TasksGrpcService() {}
}
