package io.claudeflow.swarm.benchmarks.neural;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import com.nimbusds.jose.JOSEException;
import io.claudeflow.swarm.benchmarks.ledger.FakeHivemind;
import io.claudeflow.swarm.benchmarks.ledger.Layout;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.kit.config.Environment;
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
import io.claudeflow.swarm.neural.NeuralVerticle;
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
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The service and its callers in one JVM; each caller sends one row when it has the last answer. Raw is a thread per caller, up to one per
 * core, with tensors that it makes once. Prints CSV. Argument: an empty folder.
 */
public final class InferenceRun {
    private static final String HOST = "127.50.0.1";
    /** No warm-up and one turn, to see that the benchmark works. */
    private static final boolean SHORT = Boolean.getBoolean("short");
    private static final Duration MEASURED = SHORT ? Duration.ZERO : Duration.ofSeconds(4);
    private static final Duration TURN = Duration.ofMillis(100);
    private static final int CALLS_PER_TURN = 10;
    private static final long QUIET_MILLIS = 60;
    private static final String UNBATCHED = "unbatched";

    private final Vertx vertx = MeshVertx.alone();
    private final Bus bus = new Bus(vertx);
    private final HttpClient http = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(64));
    private final Path folder;
    private final String token;

    /** Calls a model for that time, and gives the nanoseconds of each call. */
    private interface Way {
        LongStream call(int callers, Duration time);
    }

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
        vertx.deployVerticle(new NeuralVerticle(new Environment(Map.of(MeshVariables.CLUSTER, "bench",
                MeshVariables.CLUSTER_UID, Layout.UID, MeshVariables.POD_IP, HOST, NeuralVariables.DATA, "/"), folder)))
                .await();
        // As JSON, like the mesh operator's: a pod has loaded Jackson before its first model.
        var declaration = Json.MAPPER.writerFor(NeuralCommand.class)
                .writeValueAsBytes(new NeuralCommand.DeclareModels(List.of()));
        ask(Json.MAPPER.readValue(declaration, NeuralCommand.class)).await();
        // The service loads the native library a second after its start.
        vertx.timer(3, TimeUnit.SECONDS).await();
        System.out.println("model,through,callers,per_second,p50_us,p99_us,cpu_us");
        model("pattern-recognition-v1", List.of(row(48)), "s3://models/pattern-v1");
        model("prediction-v1", List.of(row(192)), null);
        var ones = LongStream.generate(() -> 1).limit(16).toArray();
        model("all-minilm-l6-v2",
                Stream.of("input_ids", "attention_mask", "token_type_ids")
                        .map(name -> Tensor.of(name, ones, 1, ones.length))
                        .toList(),
                null);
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

    /** @param path from which the same model is also declared with batches of one row; null: it is not */
    private void model(String name, List<Tensor> inputs, @Nullable String path) throws IOException, OrtException {
        var command = new NeuralCommand.Infer(name, null, inputs, List.of());
        long begin = System.nanoTime();
        ask(command).await();
        System.out.println(name + ",first request with its import,1,," + (System.nanoTime() - begin) / 1_000 + ",,");
        var ways = new LinkedHashMap<String, Way>();
        ways.put("bus", (callers, time) -> closedLoop(callers, time, () -> ask(command)));
        if (path != null) {
            ask(new NeuralCommand.DeclareModels(List.of(new DeclaredModel(UNBATCHED, "", path, "", 1, Set.of()))))
                    .await();
            var alone = new NeuralCommand.Infer(UNBATCHED, null, inputs, List.of());
            ways.put("bus without batches", (callers, time) -> closedLoop(callers, time, () -> ask(alone)));
        }
        var body = Buffer.buffer(
                inputs.stream().map(InferenceRun::json).collect(Collectors.joining(",", "{\"inputs\":[", "]}")));
        ways.put("http", (callers, time) -> closedLoop(callers, time, () -> post(name, body)));
        var tensors = tensors(inputs);
        try (var session = session(name)) {
            ways.put("raw", (callers, time) -> raw(callers, time, session, tensors));
            if (!SHORT) {
                ways.values().forEach(InferenceRun::warmUp);
            }
            IntStream.of(1, 8, 64).forEach(callers -> measure(name, ways, callers));
        }
    }

    private Future<Buffer> post(String name, Buffer body) {
        return http.request(HttpMethod.POST, MeshPorts.NEURAL, HOST, "/v2/models/" + name + "/infer")
                .compose(request -> request.putHeader("Authorization", "Bearer " + token)
                        .send(body)
                        .expecting(HttpResponseExpectation.SC_OK)
                        .compose(HttpClientResponse::body));
    }

    private static String json(Tensor tensor) {
        var data = tensor.buffer();
        return "{\"name\":\"%s\",\"datatype\":\"%s\",\"shape\":%s,\"data\":%s}".formatted(tensor.name(),
                tensor.datatype(), Arrays.toString(tensor.shape()),
                Stream.generate(() -> tensor.datatype().get(data)).limit(tensor.shape()[1]).toList());
    }

    private static Map<String, OnnxTensor> tensors(List<Tensor> inputs) throws OrtException {
        var environment = OrtEnvironment.getEnvironment();
        var tensors = new HashMap<String, OnnxTensor>();
        for (var input : inputs) {
            tensors.put(input.name(),
                    input.datatype() == DataType.FP32
                            ? OnnxTensor.createTensor(environment, input.buffer().asFloatBuffer(), input.shape())
                            : OnnxTensor.createTensor(environment, input.buffer().asLongBuffer(), input.shape()));
        }
        return tensors;
    }

    private OrtSession session(String name) throws IOException, OrtException {
        try (var files = Files.list(folder.resolve("models").resolve(name).resolve("files"));
                var options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(1);
            var largest = files.max(Comparator.comparing(file -> file.toFile().length())).orElseThrow();
            return OrtEnvironment.getEnvironment().createSession(largest.toString(), options);
        }
    }

    private static LongStream raw(int callers, Duration time, OrtSession session, Map<String, OnnxTensor> tensors) {
        return IntStream.range(0, Math.min(callers, Runtime.getRuntime().availableProcessors()))
                .mapToObj(_ -> CompletableFuture.supplyAsync(() -> rawLoop(time, session, tensors),
                        Thread.ofPlatform()::start))
                .toList()
                .stream()
                .flatMapToLong(CompletableFuture::join);
    }

    private static LongStream rawLoop(Duration time, OrtSession session, Map<String, OnnxTensor> tensors) {
        var times = LongStream.builder();
        for (long begin = System.nanoTime(), end = begin + time.toNanos(); begin < end; begin = System.nanoTime()) {
            try (var result = session.run(tensors)) {
                ((OnnxTensor) result.get(0)).getFloatBuffer();
            } catch (OrtException e) {
                throw new IllegalStateException(e);
            }
            times.add(System.nanoTime() - begin);
        }
        return times.build();
    }

    private LongStream closedLoop(int callers, Duration time, Supplier<Future<?>> call) {
        var times = LongStream.builder();
        long end = System.nanoTime() + time.toNanos();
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

    /** Until the JIT compiler is quiet: on two cores it would take one of them from the measurement. */
    private static void warmUp(Way way) {
        var compiler = ManagementFactory.getCompilationMXBean();
        long before;
        do {
            before = compiler.getTotalCompilationTime();
            IntStream.of(64, 1, 8).forEach(callers -> way.call(callers, Duration.ofSeconds(1)).forEach(_ -> {}));
        } while (compiler.getTotalCompilationTime() - before > QUIET_MILLIS);
    }

    /** In short turns, because the speed of a shared machine drifts by more than the ways differ. A turn has many calls of each caller. */
    private static void measure(String model, Map<String, Way> ways, int callers) {
        long call = (long) ways.values().iterator().next().call(callers, TURN).average().orElseThrow();
        var each = Duration.ofNanos(Math.max(TURN.toNanos(), CALLS_PER_TURN * call));
        long turns = Math.max(1, MEASURED.dividedBy(each));
        var times = new LinkedHashMap<String, LongStream.Builder>();
        var nanos = new HashMap<String, Long>();
        var processor = new HashMap<String, Long>();
        for (int turn = 0; turn < turns; turn++) {
            ways.forEach((name, way) -> {
                long used = processorNanos();
                long begin = System.nanoTime();
                way.call(callers, each).forEach(times.computeIfAbsent(name, _ -> LongStream.builder()));
                nanos.merge(name, System.nanoTime() - begin, Long::sum);
                processor.merge(name, processorNanos() - used, Long::sum);
            });
        }
        times.forEach((name, all) -> {
            var sorted = all.build().sorted().toArray();
            System.out.printf(Locale.ROOT, "%s,%s,%d,%.0f,%.1f,%.1f,%.1f%n", model, name, callers,
                    sorted.length * 1e9 / nanos.getOrDefault(name, 1L),
                    sorted[sorted.length / 2] / 1e3, sorted[(int) (sorted.length * 0.99)] / 1e3,
                    processor.getOrDefault(name, 0L) / 1e3 / sorted.length);
        });
    }

    /** Of the service and its callers together. */
    private static long processorNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
