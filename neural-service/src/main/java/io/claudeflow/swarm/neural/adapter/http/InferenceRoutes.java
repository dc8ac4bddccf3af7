package io.claudeflow.swarm.neural.adapter.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.command.CommandHandler;
import io.claudeflow.swarm.neural.command.InferenceProtocol;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.model.Signature;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The Open Inference Protocol, version 2, with tensors in JSON or as bytes. */
public final class InferenceRoutes {
    private static final int MAX_TENSORS = 256;

    private final CommandHandler commands;
    private final ModelRegistry models;

    private record Metadata(String name, List<String> versions, String platform, List<Signature.TensorSpec> inputs,
            List<Signature.TensorSpec> outputs) {}

    private record Output(String name, DataType datatype, long[] shape, @Nullable Object data,
            @Nullable Map<String, Integer> parameters) {}

    private record Response(@JsonProperty("model_name") String model, @JsonProperty("model_version") String version,
            @Nullable String id, List<Output> outputs) {}

    public InferenceRoutes(CommandHandler commands, ModelRegistry models) {
        this.commands = commands;
        this.models = models;
    }

    /** @param ready whether the service can answer */
    public Map<String, Endpoint> routes(BooleanSupplier ready) {
        var routes = new HashMap<String, Endpoint>();
        routes.put("GET /v2", Endpoint.open(() -> reply(true, Map.of("name", InferenceProtocol.SERVER, "version",
                InferenceProtocol.VERSION, "extensions", InferenceProtocol.EXTENSIONS))));
        routes.put("GET /v2/health/live", Endpoint.open(() -> reply(true, Map.of("live", true))));
        routes.put("GET /v2/health/ready",
                Endpoint.open(() -> reply(ready.getAsBoolean(), Map.of("ready", ready.getAsBoolean()))));
        for (var path : List.of("/v2/models/{name}", "/v2/models/{name}/versions/{version}")) {
            routes.put("GET " + path, Endpoint.json(request -> served(request).map(this::metadata)));
            routes.put("GET " + path + "/ready",
                    Endpoint.json(request -> served(request).map(Map.of("name", request.model(), "ready", true))));
            routes.put("POST " + path + "/infer", new Endpoint(Endpoint.Access.AGENT_OR_PERSON,
                    InferenceProtocol.MAX_INFERENCE_BYTES, Set.of(), this::infer));
        }
        return routes;
    }

    private static Future<HttpReply> reply(boolean healthy, Object body) {
        return Future.succeededFuture(HttpReply.json(healthy ? 200 : 503, body));
    }

    private Future<ServedModel> served(Endpoint.Request request) {
        return models.serveTensors(models.find(request.model(), request.agent()), request.version());
    }

    private Metadata metadata(ServedModel model) {
        var signature = model.version().signature();
        return new Metadata(model.name(), InferenceProtocol.versions(models.history(model.name())),
                InferenceProtocol.PLATFORM, signature.inputs(), signature.outputs());
    }

    private Future<HttpReply> infer(Endpoint.Request request) {
        var bytes = new BinaryBody(request);
        var body = JsonFields.of(bytes.json());
        var id = body.text("id", 0, Bodies.NAME);
        // KServe's client repeats in the body what the path says.
        var _ = body.value("model_name");
        var _ = body.value("model_version");
        var inputs = new ArrayList<Tensor>();
        body.objects("inputs", MAX_TENSORS)
                .forEach(input -> inputs.add(JsonTensors.read("inputs[" + inputs.size() + "]", input, bytes)));
        boolean allBinary = JsonTensors.parameter(body, "binary_data_output").asBoolean();
        var outputs = new ArrayList<String>();
        var binary = new HashMap<String, Boolean>();
        for (var output : body.objects("outputs", MAX_TENSORS)) {
            outputs.add(Bodies.required(output, "name", "the name of an output"));
            binary.put(outputs.getLast(), JsonTensors.parameter(output, "binary_data").asBoolean(allBinary));
        }
        body.finish();
        bytes.finish();
        return commands
                .handle(new NeuralCommand.Infer(request.model(), request.version(), inputs, outputs), request.agent(),
                        request.deadline())
                .map(reply -> response((NeuralReply.Inference) reply, id,
                        tensor -> binary.getOrDefault(tensor.name(), allBinary)));
    }

    private static HttpReply response(NeuralReply.Inference reply, @Nullable String id, Predicate<Tensor> binary) {
        var outputs = reply.outputs()
                .stream()
                .map(tensor -> binary.test(tensor)
                        ? new Output(tensor.name(), tensor.datatype(), tensor.shape(), null,
                                Map.of(BinaryBody.SIZE, tensor.data().length))
                        : new Output(tensor.name(), tensor.datatype(), tensor.shape(), JsonTensors.data(tensor), null))
                .toList();
        return BinaryBody.reply(new Response(reply.model(), String.valueOf(reply.version()), id, outputs),
                reply.outputs().stream().filter(binary).toList());
    }
}
