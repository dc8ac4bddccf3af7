package io.claudeflow.swarm.neural.adapter.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BearerToken;
import io.claudeflow.swarm.kit.http.Routes;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.claudeflow.swarm.neural.adapter.Calls;
import io.claudeflow.swarm.neural.adapter.grpc.v2.Oip;
import io.claudeflow.swarm.neural.command.CommandHandler;
import io.claudeflow.swarm.neural.command.InferenceProtocol;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.MessageSizeOverflowException;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import io.vertx.grpc.server.GrpcServerResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code inference.GRPCInferenceService}. Calls about models need a bearer token in the metadata {@code authorization}. */
public final class GrpcApiServer implements Handler<HttpServerRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcApiServer.class);
    private static final ServiceName SERVICE = ServiceName.create("inference", "GRPCInferenceService");
    private static final Map<ErrorCode, GrpcStatus> STATUSES = Map.of(ErrorCode.INVALID, GrpcStatus.INVALID_ARGUMENT,
            NeuralCodes.INFERENCE_FAILED, GrpcStatus.INVALID_ARGUMENT, ErrorCode.UNAUTHENTICATED,
            GrpcStatus.UNAUTHENTICATED,
            ErrorCode.FORBIDDEN, GrpcStatus.PERMISSION_DENIED, ErrorCode.NOT_FOUND, GrpcStatus.NOT_FOUND,
            ErrorCode.EXHAUSTED, GrpcStatus.RESOURCE_EXHAUSTED, ErrorCode.TOO_LARGE, GrpcStatus.RESOURCE_EXHAUSTED,
            ErrorCode.UNAVAILABLE, GrpcStatus.UNAVAILABLE, NeuralCodes.DEADLINE_EXCEEDED, GrpcStatus.DEADLINE_EXCEEDED);

    private final GrpcServer server;
    private final Set<String> paths = new HashSet<>();
    private final CommandHandler commands;
    private final ModelRegistry models;
    private final CallerAuthenticator callers;
    private final Calls calls;

    private interface Method<Q> {
        Future<Message> answer(Q request, @Nullable String agent, Deadline deadline);
    }

    public GrpcApiServer(Vertx vertx, CommandHandler commands, ModelRegistry models, CallerAuthenticator callers,
            Calls calls) {
        this.commands = commands;
        this.models = models;
        this.callers = callers;
        this.calls = calls;
        server = GrpcServer.server(vertx,
                new GrpcServerOptions().setMaxMessageSize(InferenceProtocol.MAX_INFERENCE_BYTES));
        var name = Oip.ModelName.getDefaultInstance();
        serve("ServerLive", name, (_, _, _) -> Future.succeededFuture(healthy(true)));
        serve("ServerReady", name, (_, _, _) -> Future.succeededFuture(healthy(models.declared() && callers.known())));
        serve("ServerMetadata", name,
                (_, _, _) -> Future.succeededFuture(Oip.ServerMetadata.newBuilder()
                        .setName(InferenceProtocol.SERVER)
                        .setVersion(InferenceProtocol.VERSION)
                        .build()));
        serve("ModelReady", name,
                (asked, agent, _) -> served(asked, agent).map(healthy(true)).otherwise(healthy(false)));
        serve("ModelMetadata", name, (asked, agent, _) -> served(asked, agent).map(this::metadata));
        serve("ModelInfer", Oip.InferRequest.getDefaultInstance(), this::infer);
    }

    @Override
    public void handle(HttpServerRequest request) {
        Routes.named(paths, server).handle(request);
    }

    private <Q extends Message> void serve(String name, Q kind, Method<Q> method) {
        paths.add(SERVICE.pathOf(name));
        server.callHandler(ServiceMethod.<Q, Message>server(SERVICE, name, GrpcMessageEncoder.encoder(),
                GrpcMessageDecoder.decoder(kind)), call -> {
                    var deadline = new Deadline(call.timeout() > 0
                            ? Duration.ofMillis(Math.min(call.timeout(), Deadline.MAX_TIMEOUT.toMillis()))
                            : Deadline.USUAL);
                    call.errorHandler(_ -> deadline.cancel());
                    var message = Promise.<Q>promise();
                    call.invalidMessageHandler(cause -> message.tryFail(cause instanceof MessageSizeOverflowException
                            ? new SwarmException(ErrorCode.TOO_LARGE,
                                    "the request has more than the allowed " + InferenceProtocol.MAX_INFERENCE_BYTES
                                            + " bytes")
                            : Limits.invalid("request", "is not a message of the Open Inference Protocol")));
                    var parent = call.headers().get(TraceContext.HEADER);
                    var answer = calls.run(name, parent == null ? null : TraceContext.parse(parent), deadline, () -> {
                        var agent = name.startsWith("Model")
                                ? Calls.agent(callers.of(BearerToken.require(call.headers())))
                                : null;
                        call.last().onComplete(message::tryComplete, message::tryFail);
                        return message.future()
                                .compose(request -> method.answer(Objects.requireNonNullElse(request, kind), agent,
                                        deadline));
                    });
                    calls.onContext(answer)
                            .compose(call.response()::end, cause -> refuse(call.response(), cause))
                            .onFailure(cause -> LOG.atDebug().setCause(cause).log("answer not sent"));
                });
    }

    private static Future<Void> refuse(GrpcServerResponse<?, ?> response, Throwable cause) {
        var status = cause instanceof SwarmException known
                ? STATUSES.getOrDefault(known.code(), GrpcStatus.FAILED_PRECONDITION)
                : GrpcStatus.INTERNAL;
        return response.status(status).statusMessage(cause.toString()).end();
    }

    private static Message healthy(boolean healthy) {
        return Oip.Healthy.newBuilder().setHealthy(healthy).build();
    }

    private Future<ServedModel> served(Oip.ModelName asked, @Nullable String agent) {
        return models.serveTensors(models.find(asked.getName(), agent), version(asked.getVersion()));
    }

    private static @Nullable String version(String asked) {
        return asked.isEmpty() ? null : asked;
    }

    private Message metadata(ServedModel model) {
        var metadata = Oip.ModelMetadata.newBuilder()
                .setName(model.name())
                .setPlatform(InferenceProtocol.PLATFORM)
                .addAllVersions(InferenceProtocol.versions(models.history(model.name())));
        model.version()
                .signature()
                .inputs()
                .forEach(spec -> metadata.addInputs(head(spec.name(), spec.datatype(), spec.shape())));
        model.version()
                .signature()
                .outputs()
                .forEach(spec -> metadata.addOutputs(head(spec.name(), spec.datatype(), spec.shape())));
        return metadata.build();
    }

    private static Oip.Tensor.Builder head(String name, DataType type, List<Long> shape) {
        return Oip.Tensor.newBuilder().setName(name).setDatatype(type.name()).addAllShape(shape);
    }

    private Future<Message> infer(Oip.InferRequest request, @Nullable String agent, Deadline deadline) {
        if (request.getRawInputContentsCount() > 0) {
            Limits.count("raw_input_contents", request.getRawInputContentsCount(), request.getInputsCount(),
                    request.getInputsCount());
        }
        var command = new NeuralCommand.Infer(request.getModelName(), version(request.getModelVersion()),
                IntStream.range(0, request.getInputsCount()).mapToObj(at -> input(request, at)).toList(),
                request.getOutputsList().stream().map(Oip.InferRequest.Output::getName).toList());
        return commands.handle(command, agent, deadline).map(reply -> {
            var inference = (NeuralReply.Inference) reply;
            var response = Oip.InferResponse.newBuilder()
                    .setModelName(inference.model())
                    .setModelVersion(String.valueOf(inference.version()))
                    .setId(request.getId());
            inference.outputs()
                    .forEach(output -> response
                            .addOutputs(head(output.name(), output.datatype(),
                                    Arrays.stream(output.shape()).boxed().toList()))
                            .addRawOutputContents(ByteString.copyFrom(output.data())));
            return response.build();
        });
    }

    private static Tensor input(Oip.InferRequest request, int at) {
        var field = "inputs[" + at + "]";
        var input = request.getInputs(at);
        var type = InferenceProtocol.datatype(field, input.getDatatype());
        var shape = input.getShapeList().stream().mapToLong(Long::longValue).toArray();
        if (request.getRawInputContentsCount() > 0) {
            return new Tensor(input.getName(), type, shape, request.getRawInputContents(at).toByteArray());
        }
        var contents = input.getContents();
        if (type == DataType.BYTES) {
            return Tensor.ofBytes(input.getName(),
                    contents.getTextsList().stream().map(ByteString::toByteArray).toList(), shape);
        }
        return InferenceProtocol.tensor(field, input.getName(), type, shape, switch (type) {
            case BOOL -> contents.getBoolsList().stream().map(flag -> flag ? 1 : 0).toList();
            case UINT8 -> contents.getUintsList();
            case INT8, INT16, INT32 -> contents.getIntsList();
            case INT64 -> contents.getLongsList();
            case FP16, FP32 -> contents.getFloatsList();
            case FP64 -> contents.getDoublesList();
            case BYTES -> throw new IllegalStateException("texts are no numbers");
        });
    }
}
