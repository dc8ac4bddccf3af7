package io.claudeflow.swarm.neural;

import com.google.protobuf.ByteString;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.adapter.grpc.v2.Oip;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The answer to a call of ModelInfer.
 *
 * @param outputs empty unless the status is OK
 */
record GrpcInference(String status, List<Tensor> outputs) {
    /** Sends the tensors as raw contents. */
    static GrpcInference of(TestService service, String token, String model, Tensor... inputs) {
        var request = Oip.InferRequest.newBuilder().setModelName(model);
        for (var input : inputs) {
            request.addRawInputContents(ByteString.copyFrom(input.data()))
                    .addInputsBuilder()
                    .setName(input.name())
                    .setDatatype(input.datatype().name())
                    .addAllShape(Arrays.stream(input.shape()).boxed().toList());
        }
        return of(service, token, request.build());
    }

    static GrpcInference of(TestService service, String token, Oip.InferRequest request) {
        var method = ServiceMethod.<Oip.InferRequest, Oip.InferResponse>client(
                ServiceName.create("inference", "GRPCInferenceService"), "ModelInfer", GrpcMessageEncoder.encoder(),
                GrpcMessageDecoder.decoder(Oip.InferResponse.getDefaultInstance()));
        var client = GrpcClient.client(service.vertx);
        return client.request(SocketAddress.inetSocketAddress(MeshPorts.NEURAL, service.host), method).compose(call -> {
            call.headers().set("authorization", "Bearer " + token);
            var answer = call.response()
                    .compose(response -> response.last()
                            .map(last -> new GrpcInference("OK", outputs(last)))
                            .otherwise(_ -> new GrpcInference(response.status().name(), List.of())));
            return call.end(request).transform(_ -> answer);
        }).eventually(client::close).await();
    }

    private static List<Tensor> outputs(Oip.InferResponse response) {
        return IntStream.range(0, response.getOutputsCount()).mapToObj(at -> {
            var head = response.getOutputs(at);
            return new Tensor(head.getName(), DataType.valueOf(head.getDatatype()),
                    head.getShapeList().stream().mapToLong(Long::longValue).toArray(),
                    response.getRawOutputContents(at).toByteArray());
        }).toList();
    }
}
