package io.claudeflow.swarm.kit.text;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * SHA-1 and SHA-256 from the system's OpenSSL. Only Java's second compiler uses the processor's instructions for them, and the launcher turns that
 * one off, so Java's own code takes ten times as long.
 */
public final class NativeDigest extends MessageDigest {
    /** Until a process has hashed so much, loading the library takes longer than it saves. */
    private static final long MIN_TOTAL_BYTES = 1 << 20;
    /** For less, the calls take longer than they save. */
    private static final long MIN_BYTES = 1 << 10;
    private static final AtomicLong TOTAL_BYTES = new AtomicLong();
    /** The garbage collector has to wait for a call. */
    private static final int MAX_CALL_BYTES = 1 << 20;
    private static final List<String> LIBRARIES = List.of("libcrypto.so.3", "libcrypto.so.1.1");
    private static final Map<String, Optional<Functions>> LOADED = new ConcurrentHashMap<>();
    /** Java's digests are copied from these, because looking one up takes longer than hashing a key. */
    private static final Map<String, MessageDigest> EMPTY = new ConcurrentHashMap<>();

    private final Functions functions;
    /** It holds a SHA_CTX or a SHA256_CTX, which have at most 112 bytes and no pointers. */
    private final MemorySegment state = MemorySegment.ofArray(new long[32]);

    private record Functions(MethodHandle init, MethodHandle update, MethodHandle finish, int digestBytes) {}

    private NativeDigest(String algorithm, Functions functions) {
        super(algorithm);
        this.functions = functions;
        engineReset();
    }

    /**
     * Gives Java's own digest for little content, and where the system has no such library.
     *
     * @param algorithm {@code SHA-1} or {@code SHA-256}
     * @param bytes about how much content it will get
     */
    public static MessageDigest of(String algorithm, long bytes) {
        var functions = bytes < MIN_BYTES || TOTAL_BYTES.addAndGet(Math.min(bytes, MIN_TOTAL_BYTES)) < MIN_TOTAL_BYTES
                ? Optional.<Functions>empty()
                : LOADED.computeIfAbsent(algorithm, NativeDigest::load);
        return functions.isPresent() ? new NativeDigest(algorithm, functions.get()) : ofJava(algorithm);
    }

    private static MessageDigest ofJava(String algorithm) {
        try {
            var empty = EMPTY.get(algorithm);
            if (empty == null) {
                empty = MessageDigest.getInstance(algorithm);
                EMPTY.put(algorithm, empty);
            }
            return (MessageDigest) empty.clone();
        } catch (NoSuchAlgorithmException | CloneNotSupportedException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }

    @SuppressWarnings("restricted")
    private static Optional<Functions> load(String algorithm) {
        if (!NativeDigest.class.getModule().isNativeAccessEnabled() || ADDRESS.byteSize() != Long.BYTES) {
            return Optional.empty();
        }
        var prefix = algorithm.replace("-", "");
        for (var name : LIBRARIES) {
            try {
                var library = SymbolLookup.libraryLookup(name, Arena.global());
                return Optional.of(new Functions(link(library, prefix + "_Init", FunctionDescriptor.ofVoid(ADDRESS)),
                        link(library, prefix + "_Update", FunctionDescriptor.ofVoid(ADDRESS, ADDRESS, JAVA_LONG)),
                        link(library, prefix + "_Final", FunctionDescriptor.ofVoid(ADDRESS, ADDRESS)),
                        ofJava(algorithm).getDigestLength()));
            } catch (IllegalArgumentException | UnsupportedOperationException missing) {
                // The system lacks this library, or the library lacks these functions.
            }
        }
        return Optional.empty();
    }

    @SuppressWarnings("restricted")
    private static MethodHandle link(SymbolLookup library, String name, FunctionDescriptor signature) {
        return Linker.nativeLinker()
                .downcallHandle(library.find(name).orElseThrow(UnsupportedOperationException::new), signature,
                        Linker.Option.critical(true));
    }

    @Override
    protected void engineUpdate(byte input) {
        engineUpdate(new byte[]{input}, 0, 1);
    }

    @Override
    protected void engineUpdate(byte[] input, int offset, int length) {
        var rest = MemorySegment.ofArray(input).asSlice(offset, length);
        try {
            while (rest.byteSize() > 0) {
                long bytes = Math.min(MAX_CALL_BYTES, rest.byteSize());
                functions.update().invokeExact(state, rest, bytes);
                rest = rest.asSlice(bytes);
            }
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected byte[] engineDigest() {
        var digest = new byte[functions.digestBytes()];
        try {
            functions.finish().invokeExact(MemorySegment.ofArray(digest), state);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
        engineReset();
        return digest;
    }

    @Override
    protected void engineReset() {
        try {
            functions.init().invokeExact(state);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
