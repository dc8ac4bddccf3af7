package io.claudeflow.swarm.neural.adapter.onnx;

import static java.lang.foreign.ValueLayout.ADDRESS;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/** Calls the C API of ONNX Runtime, which is a table of functions whose places never change. Its native library has to be loaded. */
@SuppressWarnings("restricted")
final class NativeApi {
    private NativeApi() {}

    /** A function that returns a status. */
    static MethodHandle function(int place, MemoryLayout... arguments) {
        var table = pointer("ai.onnxruntime.OnnxRuntime", "ortApiHandle", null)
                .reinterpret((place + 1) * ADDRESS.byteSize());
        return Linker.nativeLinker()
                .downcallHandle(table.getAtIndex(ADDRESS, place), FunctionDescriptor.of(ADDRESS, arguments));
    }

    /** Reads a pointer from a private field of the Java API. */
    static MemorySegment pointer(String type, String name, @Nullable Object owner) {
        try {
            var field = Class.forName(type).getDeclaredField(name);
            field.setAccessible(true);
            return MemorySegment.ofAddress(field.getLong(owner));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of ONNX Runtime has no " + type + "." + name, e);
        }
    }

    /** Returns whether the function has succeeded. */
    static boolean call(MethodHandle function, Object... arguments) {
        try {
            return MemorySegment.NULL.equals(function.invokeWithArguments(arguments));
        } catch (Throwable e) {
            throw new IllegalStateException("ONNX Runtime cannot be called", e);
        }
    }
}
