package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.neural.port.ModelSource;
import io.claudeflow.swarm.neural.port.ModelStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Copies a file to the volume and checks that it can serve. Blocks; failures say why. */
public final class ModelImporter {
    private static final long LARGEST_MODEL = 1L << 30;
    private static final long LARGEST_VOCABULARY = 4L << 20;

    private final ModelSource source;
    private final ModelStore store;
    private final Engine engine;
    private final InstantSource clock;

    public ModelImporter(ModelSource source, ModelStore store, Engine engine, InstantSource clock) {
        this.source = source;
        this.store = store;
        this.engine = engine;
        this.clock = clock;
    }

    ModelVersion fetch(DeclaredModel model, int number) {
        var digest = fetch(model.name(), model.path(), LARGEST_MODEL);
        if (!model.sha256().isEmpty() && !model.sha256().equalsIgnoreCase(digest)) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "its sha256 is " + digest + ", not " + model.sha256());
        }
        var type = ModelType.of(model.type());
        var signature = signature(model.name(), digest, type);
        var vocabulary = type == ModelType.EMBEDDING ? vocabulary(model) : null;
        return new ModelVersion(number, type, digest, vocabulary, signature, model.shownPath(), clock.instant(), null);
    }

    private String vocabulary(DeclaredModel model) {
        var path = model.path().replaceFirst("(/onnx)?/[^/?]*(?=\\?|$)", "/vocab.txt");
        var digest = fetch(model.name(), path, LARGEST_VOCABULARY);
        var _ = new WordPieceTokenizer(new String(store.content(model.name(), digest), StandardCharsets.UTF_8));
        return digest;
    }

    private String fetch(String model, String path, long most) {
        try (var content = source.open(path)) {
            return store.add(model, content, most);
        } catch (IOException e) {
            throw new SwarmException(NeuralCodes.MODEL_NOT_LOADED, String.valueOf(e.getMessage()), e);
        }
    }

    /** @param comparison null: it was pushed, not trained */
    ModelVersion accept(String model, ModelType type, byte[] file, int number, @Nullable Comparison comparison) {
        if (type == ModelType.EMBEDDING) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL,
                    "an embedding model needs its vocab.txt: give it a path in spec.neural.models");
        }
        try {
            var digest = store.add(model, new ByteArrayInputStream(file), LARGEST_MODEL);
            return new ModelVersion(number, type, digest, null, signature(model, digest, type),
                    comparison == null ? "pushed" : "trained", clock.instant(), comparison);
        } catch (IOException e) {
            throw new SwarmException(NeuralCodes.VOLUME_FAILED, "the model cannot be stored: " + e.getMessage(), e);
        }
    }

    private Signature signature(String model, String digest, ModelType type) {
        try (var session = engine.open(store.file(model, digest))) {
            type.check(session.signature());
            return session.signature();
        }
    }
}
