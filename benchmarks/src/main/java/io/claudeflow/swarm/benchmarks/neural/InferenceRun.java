package io.claudeflow.swarm.benchmarks.neural;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import com.nimbusds.jose.JOSEException;
import io.claudeflow.swarm.benchmarks.ledger.FakeHivemind;
import io.claudeflow.swarm.benchmarks.ledger.Layout;
import io.claudeflow.swarm.kit.app.Environment;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.neural.NeuralVariables;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.NeuralApplication;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.PoolOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The service and its callers in one JVM; each caller sends one row when it has the last answer. Raw is a thread per caller, up to one per
 * core, with tensors that it makes once. Prints CSV. Argument: an empty folder.
 */
public final class InferenceRun {
    private static final String HOST = "127.50.0.1";
    private static final Duration ROUND = Duration.ofSeconds(2);
    private static final String UNBATCHED = "unbatched";

    private final Vertx vertx = Vertx.vertx();
    private final Bus bus = new Bus(vertx);
    private final HttpClient http = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(64));
    private final Path folder;
    private final String token;

    private InferenceRun(Path folder) throws JOSEException {
        this.folder = folder;
        token = FakeHivemind.start(vertx);
    }

    public static void main(String[] arguments) throws JOSEException, IOException, OrtException {
        var run = new InferenceRun(Path.of(arguments[0]));
        try {
            run.all();
        } finally {
            run.vertx.close().await();
        }
    }

    private void all() throws IOException, OrtException {
        // Made on a thread of its own, so that it does not share the callers' event loop.
        CompletableFuture
                .runAsync(() -> NeuralApplication
                        .create(new Environment(
                                Map.of(MeshVariables.CLUSTER, "bench", MeshVariables.CLUSTER_UID, Layout.UID,
                                        MeshVariables.POD_IP, HOST, NeuralVariables.DATA, "/"),
                                folder), vertx)
                        .start()
                        .await())
                .join();
        ask(new NeuralCommand.DeclareModels(
                List.of(new DeclaredModel(UNBATCHED, "", "s3://models/pattern-v1", "", 1, Set.of())))).await();
        System.out.println("model,through,callers,per_second,p50_us,p99_us");
        model("pattern-recognition-v1", List.of(row(48)));
        model(UNBATCHED, List.of(row(48)));
        model("prediction-v1", List.of(row(192)));
        var ones = LongStream.generate(() -> 1).limit(16).toArray();
        model("all-minilm-l6-v2",
                Stream.of("input_ids", "attention_mask", "token_type_ids")
                        .map(name -> Tensor.of(name, ones, 1, ones.length))
                        .toList());
    }

    private static Tensor row(int width) {
        var values = new float[width];
        IntStream.range(0, width).forEach(at -> values[at] = (float) Math.sin(at));
        return Tensor.of("x", values, 1, width);
    }

    private Future<NeuralReply> ask(NeuralCommand command) {
        return bus.request(NeuralChannels.SERVICE, new NeuralCommand.Request(Layout.UID, command),
                TraceContext.unsampled());
    }

    private void model(String name, List<Tensor> inputs) throws IOException, OrtException {
        var command = new NeuralCommand.Infer(name, null, inputs, List.of());
        long begin = System.nanoTime();
        ask(command).await();
        System.out.println(name + ",first request with its import,1,," + (System.nanoTime() - begin) / 1_000 + ",");
        measure(name + ",bus", callers -> closedLoop(callers, () -> ask(command)));
        if (name.equals(UNBATCHED)) {
            return;
        }
        raw(name, inputs);
        var body = Buffer.buffer(
                inputs.stream().map(InferenceRun::json).collect(Collectors.joining(",", "{\"inputs\":[", "]}")));
        measure(name + ",http",
                callers -> closedLoop(callers,
                        () -> http.request(HttpMethod.POST, MeshPorts.NEURAL, HOST, "/v2/models/" + name + "/infer")
                                .compose(request -> request.putHeader("Authorization", "Bearer " + token)
                                        .send(body)
                                        .expecting(HttpResponseExpectation.SC_OK)
                                        .compose(HttpClientResponse::body))));
    }

    private static String json(Tensor tensor) {
        var data = tensor.buffer();
        return "{\"name\":\"%s\",\"datatype\":\"%s\",\"shape\":%s,\"data\":%s}".formatted(tensor.name(),
                tensor.datatype(), Arrays.toString(tensor.shape()),
                Stream.generate(() -> tensor.datatype().get(data)).limit(tensor.shape()[1]).toList());
    }

    private void raw(String name, List<Tensor> inputs) throws IOException, OrtException {
        var environment = OrtEnvironment.getEnvironment();
        var tensors = new HashMap<String, OnnxTensor>();
        for (var input : inputs) {
            tensors.put(input.name(),
                    input.datatype() == DataType.FP32
                            ? OnnxTensor.createTensor(environment, input.buffer().asFloatBuffer(), input.shape())
                            : OnnxTensor.createTensor(environment, input.buffer().asLongBuffer(), input.shape()));
        }
        try (var files = Files.list(folder.resolve("models").resolve(name).resolve("files"));
                var options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(1);
            try (var session = environment.createSession(
                    files.max(Comparator.comparing(file -> file.toFile().length())).orElseThrow().toString(),
                    options)) {
                measure(name + ",raw",
                        callers -> IntStream.range(0, Math.min(callers, Runtime.getRuntime().availableProcessors()))
                                .mapToObj(_ -> CompletableFuture.supplyAsync(() -> rawLoop(session, tensors),
                                        Thread.ofPlatform()::start))
                                .toList()
                                .stream()
                                .flatMapToLong(CompletableFuture::join));
            }
        }
    }

    private static LongStream rawLoop(OrtSession session, Map<String, OnnxTensor> tensors) {
        var times = LongStream.builder();
        for (long begin = System.nanoTime(), end = begin + ROUND.toNanos(); begin < end; begin = System.nanoTime()) {
            try (var result = session.run(tensors)) {
                ((OnnxTensor) result.get(0)).getFloatBuffer();
            } catch (OrtException e) {
                throw new IllegalStateException(e);
            }
            times.add(System.nanoTime() - begin);
        }
        return times.build();
    }

    private LongStream closedLoop(int callers, Supplier<Future<?>> call) {
        var times = LongStream.builder();
        long end = System.nanoTime() + ROUND.toNanos();
        var all = Stream.generate(Promise::<Void>promise).limit(callers).toList();
        vertx.runOnContext(_ -> all.forEach(done -> repeat(call, end, times, done)));
        all.forEach(done -> done.future().await());
        return times.build();
    }

    private static void repeat(Supplier<Future<?>> call, long end, LongStream.Builder times, Promise<Void> done) {
        long begin = System.nanoTime();
        if (begin >= end) {
            done.complete();
            return;
        }
        call.get().onSuccess(_ -> {
            times.add(System.nanoTime() - begin);
            repeat(call, end, times, done);
        }).onFailure(done::fail);
    }

    private static void measure(String what, IntFunction<LongStream> round) {
        IntStream.of(64, 1, 8).forEach(warmUp -> round.apply(warmUp).forEach(_ -> {}));
        for (int callers : new int[]{1, 8, 64}) {
            long begin = System.nanoTime();
            var measured = round.apply(callers).toArray();
            double seconds = (System.nanoTime() - begin) / 1e9;
            Arrays.sort(measured);
            System.out.printf(Locale.ROOT, "%s,%d,%.0f,%.1f,%.1f%n", what, callers, measured.length / seconds,
                    measured[measured.length / 2] / 1e3, measured[(int) (measured.length * 0.99)] / 1e3);
        }
    }
}
