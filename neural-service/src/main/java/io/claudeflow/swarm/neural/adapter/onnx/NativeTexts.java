package io.claudeflow.swarm.neural.adapter.onnx;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import ai.onnxruntime.OnnxTensor;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Writes and reads the texts of a tensor through the C API of ONNX Runtime. Its Java API uses JNI's modified UTF-8, which garbles
 * characters beyond U+FFFF, such as emoji.
 */
final class NativeTexts {
    private static final MethodHandle FILL_STRING_TENSOR = NativeApi.function(52, ADDRESS, ADDRESS, JAVA_LONG);
    private static final MethodHandle GET_STRING_TENSOR_DATA_LENGTH = NativeApi.function(53, ADDRESS, ADDRESS);
    private static final MethodHandle GET_STRING_TENSOR_CONTENT = NativeApi.function(54, ADDRESS, ADDRESS, JAVA_LONG,
            ADDRESS,
            JAVA_LONG);

    private NativeTexts() {}

    /** Replaces all texts of the tensor. None may contain U+0000. */
    static void write(OnnxTensor tensor, List<String> texts) {
        try (var arena = Arena.ofConfined()) {
            var pointers = arena.allocate(ADDRESS, texts.size());
            for (int at = 0; at < texts.size(); at++) {
                pointers.setAtIndex(ADDRESS, at, arena.allocateFrom(texts.get(at)));
            }
            call(FILL_STRING_TENSOR, value(tensor), pointers, (long) texts.size());
        }
    }

    /** The size of all texts in UTF-8. */
    static long bytes(OnnxTensor tensor) {
        try (var arena = Arena.ofConfined()) {
            var length = arena.allocate(JAVA_LONG);
            call(GET_STRING_TENSOR_DATA_LENGTH, value(tensor), length);
            return length.get(JAVA_LONG, 0);
        }
    }

    static List<String> read(OnnxTensor tensor) {
        int count = Math.toIntExact(tensor.getInfo().getNumElements());
        try (var arena = Arena.ofConfined()) {
            var content = arena.allocate(bytes(tensor));
            var offsets = arena.allocate(JAVA_LONG, count + 1L);
            call(GET_STRING_TENSOR_CONTENT, value(tensor), content, content.byteSize(), offsets, (long) count);
            offsets.setAtIndex(JAVA_LONG, count, content.byteSize());
            var all = content.toArray(JAVA_BYTE);
            var begins = offsets.toArray(JAVA_LONG);
            return IntStream.range(0, count)
                    .mapToObj(at -> new String(all, (int) begins[at], (int) (begins[at + 1] - begins[at]),
                            StandardCharsets.UTF_8))
                    .toList();
        }
    }

    private static MemorySegment value(OnnxTensor tensor) {
        return NativeApi.pointer("ai.onnxruntime.OnnxTensorLike", "nativeHandle", tensor);
    }

    /** The functions succeed, unless their arguments do not fit the tensor. */
    private static void call(MethodHandle function, Object... arguments) {
        if (!NativeApi.call(function, arguments)) {
            throw new IllegalStateException("ONNX Runtime does not copy the texts of a tensor");
        }
    }
}
