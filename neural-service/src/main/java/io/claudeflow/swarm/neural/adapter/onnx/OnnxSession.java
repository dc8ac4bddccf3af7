package io.claudeflow.swarm.neural.adapter.onnx;

import ai.djl.Model;
import ai.djl.inference.Predictor;
import ai.djl.onnxruntime.engine.OrtSymbolBlock;
import ai.djl.translate.TranslateException;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Engine;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.Signature;
import java.lang.foreign.Arena;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A model that DJL has loaded, and its predictor. DJL cannot abort a run, so a request that may take long runs on the model's session
 * itself: that of a model with a loop, and one that is larger than all that have been quick. So do the requests of a model that takes
 * microseconds, because the predictor would add a third to their time.
 */
final class OnnxSession implements Engine.Session {
    private static final Duration QUICK = Duration.ofSeconds(2);
    private static final Duration TINY = Duration.ofNanos(100_000);
    private static final int MAX_REASON_LENGTH = 400;
    /** A place in the library's source, and the C++ signature of its function. */
    private static final Pattern LOCATION = Pattern.compile("\\S+\\.(?:cc|cpp|h):\\d+ "
            + "(?:[^()]*::[^()]*+\\((?:[^()]++|\\([^()]*+\\))*+\\)(?:::<lambda\\S*)?(?: const)?(?: \\[with [^\\]]*+])? )?");

    private final Model model;
    private final Outline outline;
    private final OrtSession session;
    private final Signature signature;
    private final Predictor<List<Tensor>, List<Tensor>> predictor;
    private final boolean translates;
    /** The size of the largest inputs whose run has been quick. */
    private final AtomicLong quickBytes = new AtomicLong(-1);
    private volatile boolean tiny;

    OnnxSession(Model model, Outline outline) throws OrtException {
        this.model = model;
        this.outline = outline;
        session = session(model);
        signature = new Signature(session.getInputInfo().values().stream().map(NativeTensors::spec).toList(),
                session.getOutputInfo().values().stream().map(NativeTensors::spec).toList());
        var translator = new TensorTranslator(signature);
        translates = translator.translates();
        // Threads can share it, because it has no metrics and its translator no state.
        predictor = model.newPredictor(translator);
    }

    /** DJL has no accessor for it, and tells neither the types nor the shapes of a model's tensors. */
    private static OrtSession session(Model model) {
        try {
            var field = OrtSymbolBlock.class.getDeclaredField("session");
            field.setAccessible(true);
            return (OrtSession) field.get(model.getBlock());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of DJL keeps its session elsewhere", e);
        }
    }

    @Override
    public Signature signature() {
        return signature;
    }

    @Override
    public List<Tensor> run(List<Tensor> inputs) {
        if (!translates) {
            return runAbortably(inputs, _ -> {});
        }
        try {
            return predictor.predict(inputs);
        } catch (TranslateException e) {
            throw e.getCause() instanceof SwarmException known ? known : failed(e);
        }
    }

    @Override
    public List<Tensor> run(List<Tensor> inputs, Consumer<Runnable> running) {
        outline.check(inputs);
        long bytes = 0;
        for (var input : inputs) {
            bytes += input.data().length;
        }
        long begin = System.nanoTime();
        var outputs = bytes <= quickBytes.get() && !tiny ? run(inputs) : runAbortably(inputs, running);
        long nanos = System.nanoTime() - begin;
        if (!tiny && nanos < TINY.toNanos()) {
            tiny = true;
        } else if (!tiny && translates && !outline.loops() && nanos < QUICK.toNanos()) {
            quickBytes.accumulateAndGet(bytes, Math::max);
        }
        return outputs;
    }

    private List<Tensor> runAbortably(List<Tensor> inputs, Consumer<Runnable> running) {
        try (var arena = Arena.ofConfined(); var run = new AbortableRun()) {
            running.accept(run::abort);
            return run.run(session, signature, inputs, arena);
        } catch (OrtException | IllegalArgumentException e) {
            throw failed(e);
        }
    }

    private static SwarmException failed(Exception cause) {
        return new SwarmException(NeuralCodes.INFERENCE_FAILED, "the model fails on this input: " + reason(cause),
                cause);
    }

    /** The runtime's message without its code, the name of our file and places in its source. */
    static String reason(Throwable failure) {
        if (failure.getCause() != null) {
            return reason(failure.getCause());
        }
        var message = String.valueOf(failure.getMessage());
        var reason = LOCATION.matcher(message.substring(0, Math.min(message.length(), 10 * MAX_REASON_LENGTH))
                .replaceFirst("^Error code - \\w+ - message: (Load model from .*? failed:)?", ""))
                .replaceAll("")
                .strip();
        return reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
    }

    @Override
    public void close() {
        predictor.close();
        model.close();
    }
}
