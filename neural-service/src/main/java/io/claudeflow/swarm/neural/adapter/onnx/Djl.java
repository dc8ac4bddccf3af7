package io.claudeflow.swarm.neural.adapter.onnx;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import ai.djl.engine.Engine;
import ai.djl.engine.EngineException;
import ai.djl.huggingface.tokenizers.jni.LibUtils;
import ai.djl.onnxruntime.engine.OrtEngine;
import ai.djl.util.Utils;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;

/** Sets up the Deep Java Library, which reads its settings from system properties. Each native library is loaded at its first use. */
final class Djl {
    /** The place of {@code CreateEnv} in the C API. */
    private static final int CREATE_ENV = 3;

    private static boolean environmentKept;
    private static boolean tokenizersLoaded;

    static {
        // Otherwise DJL downloads native code, and reports its use to its makers.
        System.setProperty("ai.djl.offline", "true");
        System.setProperty("OPT_OUT_TRACKING", "true");
        // No session uses the shared thread pools, and with a size of 1 they have no threads.
        System.setProperty("ai.djl.onnxruntime.num_threads", "1");
        System.setProperty("ai.djl.onnxruntime.num_interop_threads", "1");
        System.setProperty("ai.djl.onnx.disable_alternative", "true");
    }

    private Djl() {}

    /** Call it before any other use of ONNX Runtime, whose environment DJL has to create. Throws ModelNotLoaded. */
    static Engine engine() {
        try {
            var engine = Engine.getEngine(OrtEngine.ENGINE_NAME);
            keepEnvironment();
            OrtEnvironment.getEnvironment().setTelemetry(false);
            return engine;
        } catch (LinkageError | OrtException e) {
            throw new SwarmException(NeuralCodes.MODEL_NOT_LOADED, "ONNX Runtime does not run on this machine: " + e,
                    e);
        }
    }

    /**
     * A shutdown hook of ONNX Runtime releases its environment while our services still finish their work, which can crash the process
     * (microsoft/onnxruntime#31352). {@code CreateEnv} counts a further reference to the existing environment, so that it is never freed.
     */
    private static synchronized void keepEnvironment() {
        if (environmentKept) {
            return;
        }
        try (var arena = Arena.ofConfined()) {
            environmentKept = NativeApi.call(NativeApi.function(CREATE_ENV, JAVA_INT, ADDRESS, ADDRESS),
                    OrtLoggingLevel.ORT_LOGGING_LEVEL_WARNING.getValue(), arena.allocateFrom("swarm"),
                    arena.allocate(ADDRESS));
        }
    }

    /**
     * Unpacks the native code of the tokenizers into a private temporary folder, loads it and deletes the folder. DJL's own choice is the
     * home directory, which a pod does not have, or a folder whose name other users of the machine can predict. Throws ModelNotLoaded.
     */
    static synchronized void loadTokenizers() {
        if (tokenizersLoaded) {
            return;
        }
        try {
            var folder = Files.createTempDirectory("swarm-tokenizers");
            try {
                System.setProperty("ENGINE_CACHE_DIR", folder.toString());
                LibUtils.checkStatus();
                tokenizersLoaded = true;
            } finally {
                Utils.deleteQuietly(folder);
            }
        } catch (IOException | EngineException | LinkageError e) {
            throw new SwarmException(NeuralCodes.MODEL_NOT_LOADED, "the tokenizer's native code cannot be loaded from "
                    + System.getProperty("java.io.tmpdir") + ", which has to be writable and allow programs: " + e, e);
        }
    }
}
