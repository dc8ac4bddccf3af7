package io.claudeflow.swarm.mesh.task.v1;

import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertx.grpc.server.GrpcServerResponse;

/** The base class for a server of Tasks. Override either form of each method, and pass the object to {@link TasksGrpcService#of}. */
public class TasksService implements Tasks {
    @Override
    public Future<ReadStream<TaskFrames>> work(ReadStream<ClientFrames> request) {
        throw new UnsupportedOperationException("this server does not override work");
    }

    protected void work(ReadStream<ClientFrames> request, WriteStream<TaskFrames> response) {
        work(request).compose(frames -> frames.pipe().endOnFailure(false).to(response)).onFailure(failure -> {
            if (response instanceof GrpcServerResponse<?, ?> call) {
                call.fail(failure);
            }
        });
    }
}
