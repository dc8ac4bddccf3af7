package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.neural.port.ModelSource;
import io.claudeflow.swarm.neural.port.ModelStore;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Copies a file to the volume and checks that it can serve. Blocks; failures say why. */
public final class ModelImporter {
    /** In bytes, with the files of its weights. */
    public static final long LARGEST_MODEL = 1L << 30;
    private static final long LARGEST_VOCABULARY = 32L << 20;
    private static final String CHARACTERS = "inference.yml";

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
        var name = model.name();
        var folder = new ModelFolder(source, model.path());
        try {
            var exported = fetch(name, model.path(), LARGEST_MODEL);
            if (!model.sha256().isEmpty() && !model.sha256().equalsIgnoreCase(exported)) {
                throw new SwarmException(NeuralCodes.INVALID_MODEL,
                        "its sha256 is " + exported + ", not " + model.sha256());
            }
            var room = new AtomicLong(LARGEST_MODEL - store.size(name, exported));
            var digest = converted(name, exported, location -> weights(name, folder, location, room));
            var type = ModelType.of(model.type());
            var version = new ModelVersion(number, type, digest, null, null, signature(name, digest, type),
                    model.shownPath(), clock.instant(), null);
            return switch (type) {
                case EMBEDDING -> withTokenizer(name, folder, version);
                case TEXT_RECOGNITION -> withCharacters(name, folder, version);
                default -> version;
            };
        } catch (IOException e) {
            throw new SwarmException(NeuralCodes.MODEL_NOT_LOADED, String.valueOf(e.getMessage()), e);
        }
    }

    /** @param room the bytes that are left for this file and the next ones */
    private Path weights(String model, ModelFolder folder, String location, AtomicLong room) {
        try {
            var digest = fetch(model, folder.weights(location), room.get());
            room.addAndGet(-store.size(model, digest));
            return store.file(model, digest);
        } catch (IOException e) {
            throw new SwarmException(NeuralCodes.MODEL_NOT_LOADED,
                    "its weights are in " + location + ", which has to be beside it: " + e.getMessage(), e);
        }
    }

    private ModelVersion withTokenizer(String model, ModelFolder folder, ModelVersion version) throws IOException {
        for (var kind : EmbeddingSettings.Vocabulary.values()) {
            var found = folder.find(kind.file(), path -> fetch(model, path, LARGEST_VOCABULARY));
            if (found.isPresent()) {
                var settings = folder.settings(kind);
                try (var tokenizer = engine.tokenizer(store.file(model, found.get()), settings)) {
                    var _ = tokenizer.encode("A text with a rare sign: \u2e3b");
                }
                return version.withVocabulary(found.get(), settings);
            }
        }
        throw new FileNotFoundException("an embedding model needs its tokenizer.json or vocab.txt in the same folder, "
                + "or one above if that folder is onnx; neither can be read there");
    }

    private ModelVersion withCharacters(String model, ModelFolder folder, ModelVersion version) throws IOException {
        var file = folder.find(CHARACTERS, path -> fetch(model, path, LARGEST_VOCABULARY))
                .orElseThrow(() -> new FileNotFoundException("a model that recognises text needs its " + CHARACTERS
                        + " in the same folder, which cannot be read there"));
        int listed = engine.characters(store.file(model, file)).size();
        int classes = version.signature().outputs().getFirst().width();
        if (classes != Signature.ANY && classes != listed) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "it has " + classes + " classes, but its " + CHARACTERS
                    + " describes " + listed + "; use the file of the model's export");
        }
        return version.withVocabulary(file, null);
    }

    private String fetch(String model, String path, long most) throws IOException {
        try (var content = source.open(path)) {
            return store.add(model, content, most);
        }
    }

    /** The digest of the file that serves. */
    private String converted(String model, String exported, Function<String, Path> dataFiles) throws IOException {
        var content = engine.convert(store.file(model, exported), dataFiles);
        return content.isPresent() ? store.add(model, content.get()) : exported;
    }

    /** @param comparison null: it was pushed, not trained */
    ModelVersion accept(String model, ModelType type, byte[] file, int number, @Nullable Comparison comparison) {
        if (type == ModelType.EMBEDDING) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL,
                    "an embedding model needs its tokenizer.json or vocab.txt: give it a path in spec.neural.models");
        }
        if (type == ModelType.TEXT_RECOGNITION) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "a model that recognises text needs its " + CHARACTERS
                    + ": give it a path in spec.neural.models");
        }
        try {
            var digest = converted(model, store.add(model, new ByteArrayInputStream(file), LARGEST_MODEL), location -> {
                throw new SwarmException(NeuralCodes.INVALID_MODEL, "its weights are in another file, " + location
                        + ", and a push takes one file; give the model a path in spec.neural.models with that file "
                        + "beside it, or save it as one file: onnx.save(onnx.load('model.onnx'), 'whole.onnx')");
            });
            return new ModelVersion(number, type, digest, null, null, signature(model, digest, type),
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
