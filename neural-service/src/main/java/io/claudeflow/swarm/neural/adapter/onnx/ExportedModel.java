package io.claudeflow.swarm.neural.adapter.onnx;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.adapter.onnx.v1.Onnx;
import io.claudeflow.swarm.neural.model.ModelImporter;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.port.ModelStore;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites an exported model as one file whose outputs are tensors. Weights in other files are copied into it. A ZipMap node, with which classifiers
 * turn each row of probabilities into a map, is replaced by an Identity node. On Linux, a StringNormalizer node without a locale gets one that every
 * Linux has.
 */
final class ExportedModel implements ModelStore.Content {
    private static final int NODE_DOMAIN = 7;
    private static final int ATTRIBUTE_NUMBERS = 8;
    private static final int ATTRIBUTE_TEXTS = 9;
    private static final int TYPE_SEQUENCE = 4;
    private static final int TYPE_MAP = 5;
    private static final int SEQUENCE_ELEMENT = 1;
    private static final int TENSOR_DATA = 9;
    private static final int TENSOR_EXTERNAL_DATA = 13;
    private static final int TENSOR_LOCATION = 14;
    private static final long EXTERNAL = 1;
    private static final int ATTRIBUTE_NAME = 1;
    private static final int ATTRIBUTE_TEXT = 4;
    private static final int ATTRIBUTE_TYPE = 20;
    private static final int ATTRIBUTE_TYPE_STRING = 3;
    /**
     * The default locale of StringNormalizer is en_US.UTF-8, which containers seldom have and macOS always has. C.UTF-8 changes the case of letters in
     * the same way.
     */
    private static final ByteString LOCALE_ATTRIBUTE = UnknownFieldSet.newBuilder()
            .mergeLengthDelimitedField(ATTRIBUTE_NAME, ByteString.copyFromUtf8("locale"))
            .mergeLengthDelimitedField(ATTRIBUTE_TEXT, ByteString.copyFromUtf8("C.UTF-8"))
            .mergeVarintField(ATTRIBUTE_TYPE, ATTRIBUTE_TYPE_STRING)
            .build()
            .toByteString();

    private final Path file;
    /** The files with external weights, by the location that the model gives for them. */
    private final Map<String, Path> dataFiles = new HashMap<>();
    /** The number of classes of each ZipMap. */
    private final Set<Integer> classCounts = new HashSet<>();
    private boolean needsLocale;
    private long size;

    private ExportedModel(Path file) {
        this.file = file;
    }

    /** Returns the converted model, or empty if the file needs no change or cannot be parsed. */
    static Optional<ModelStore.Content> convert(Path file, Function<String, Path> fetch) {
        var model = new ExportedModel(file);
        var locations = new HashSet<String>();
        try (var arena = Arena.ofConfined()) {
            ModelPart.visit(WireMessage.of(file, arena), (part, message) -> {
                if (isExternal(part, message)) {
                    locations.add(externalDataReference(message).getOrDefault("location", ""));
                } else if (isZipMap(part, message)) {
                    model.classCounts.add(countClasses(message));
                }
                model.needsLocale |= lacksLocale(part, message);
            });
        } catch (UncheckedIOException e) {
            // ONNX Runtime will say what is wrong with the file.
            return Optional.empty();
        }
        locations.stream().sorted().forEach(location -> model.dataFiles.put(location, fetch.apply(location)));
        return locations.isEmpty() && model.classCounts.isEmpty() && !model.needsLocale
                ? Optional.empty()
                : Optional.of(model);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var data = new HashMap<String, ByteBuffer>();
            dataFiles.forEach((location, path) -> data.put(location, WireMessage.map(path, arena)));
            size = Files.size(file);
            ModelPart.rewrite(WireMessage.of(file, arena), (part, message) -> converted(part, message, data))
                    .writeTo(out);
        } catch (UncheckedIOException e) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "it cannot be read: " + e.getMessage(), e);
        }
    }

    private @Nullable WireDraft converted(ModelPart part, WireMessage message, Map<String, ByteBuffer> data) {
        if (isExternal(part, message)) {
            return message.without(TENSOR_EXTERNAL_DATA, TENSOR_LOCATION)
                    .with(TENSOR_DATA, weights(externalDataReference(message), data));
        }
        if (isZipMap(part, message)) {
            return message.without(ModelPart.NODE_OPERATOR, ModelPart.NODE_ATTRIBUTE, NODE_DOMAIN)
                    .with(ModelPart.NODE_OPERATOR, StandardCharsets.UTF_8.encode("Identity"));
        }
        if (lacksLocale(part, message)) {
            return message.without().with(ModelPart.NODE_ATTRIBUTE, LOCALE_ATTRIBUTE.asReadOnlyByteBuffer());
        }
        if (part == ModelPart.VALUE && !classCounts.isEmpty()
                && message.message(ModelPart.VALUE_TYPE)
                        .message(TYPE_SEQUENCE)
                        .message(SEQUENCE_ELEMENT)
                        .has(TYPE_MAP)) {
            return message.without(ModelPart.VALUE_TYPE)
                    .with(ModelPart.VALUE_TYPE, ByteBuffer.wrap(probabilitiesType().toByteArray()));
        }
        return null;
    }

    private static boolean isExternal(ModelPart part, WireMessage message) {
        return part == ModelPart.TENSOR && message.numbers(TENSOR_LOCATION).contains(EXTERNAL);
    }

    private static boolean isZipMap(ModelPart part, WireMessage message) {
        return part == ModelPart.NODE && message.text(ModelPart.NODE_OPERATOR).equals("ZipMap");
    }

    private static boolean lacksLocale(ModelPart part, WireMessage message) {
        return part == ModelPart.NODE && message.text(ModelPart.NODE_OPERATOR).equals("StringNormalizer")
                && System.getProperty("os.name").equals("Linux")
                && message.messages(ModelPart.NODE_ATTRIBUTE)
                        .stream()
                        .noneMatch(attribute -> attribute.text(ATTRIBUTE_NAME).equals("locale"));
    }

    private static int countClasses(WireMessage zipMap) {
        return zipMap.messages(ModelPart.NODE_ATTRIBUTE)
                .stream()
                .mapToInt(labels -> labels.numbers(ATTRIBUTE_NUMBERS).size() + labels.messages(ATTRIBUTE_TEXTS).size())
                .sum();
    }

    /**
     * Returns the tensor type FP32[rows, classes]. If several ZipMaps have different numbers of classes, that dimension is left for the runtime to
     * infer.
     */
    private Onnx.Value.Type probabilitiesType() {
        var type = Onnx.Value.Type.newBuilder();
        var shape = type.getTensorTypeBuilder().setElemType(GraphBuilder.FLOAT).getShapeBuilder();
        shape.addDimBuilder();
        var width = shape.addDimBuilder();
        if (classCounts.size() == 1) {
            width.setDimValue(classCounts.iterator().next());
        }
        return type.build();
    }

    /** Returns the entries that say where a tensor's external data is: {@code location}, and optionally {@code offset} and {@code length}. */
    private static Map<String, String> externalDataReference(WireMessage tensor) {
        var entries = new HashMap<String, String>();
        tensor.messages(TENSOR_EXTERNAL_DATA).forEach(entry -> entries.put(entry.text(1), entry.text(2)));
        return entries;
    }

    private ByteBuffer weights(Map<String, String> reference, Map<String, ByteBuffer> data) {
        var location = reference.getOrDefault("location", "");
        var fileContent = data.getOrDefault(location, ByteBuffer.allocate(0));
        var offset = reference.getOrDefault("offset", "0");
        var length = reference.get("length");
        ByteBuffer weights;
        try {
            int begin = Integer.parseInt(offset);
            weights = fileContent.slice(begin, length == null ? fileContent.limit() - begin : Integer.parseInt(length));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL,
                    "it needs " + (length == null ? "the" : length) + " bytes from offset " + offset + " of " + location
                            + ", which has " + fileContent.limit() + "; use the files of one export",
                    e);
        }
        size += weights.limit();
        if (size > ModelImporter.LARGEST_MODEL) {
            throw new SwarmException(ErrorCode.TOO_LARGE,
                    "with its weights it has more than " + (ModelImporter.LARGEST_MODEL >> 20) + " MiB");
        }
        return weights;
    }
}
