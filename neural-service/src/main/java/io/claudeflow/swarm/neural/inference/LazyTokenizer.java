package io.claudeflow.swarm.neural.inference;

import io.claudeflow.swarm.neural.model.Engine;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Loads a tokenizer when a text needs it, also after it was unloaded. That of a multilingual model has some 100 MB of native memory. */
final class LazyTokenizer {
    private final Supplier<Engine.Tokenizer> loader;
    private volatile Engine.@Nullable Tokenizer tokenizer;
    private volatile long lastUsed;

    LazyTokenizer(Supplier<Engine.Tokenizer> loader) {
        this.loader = loader;
    }

    /** Blocks. */
    synchronized long[] encode(String text) {
        var loaded = tokenizer;
        if (loaded == null) {
            loaded = loader.get();
        }
        lastUsed = System.nanoTime();
        tokenizer = loaded;
        return loaded.encode(text);
    }

    /** Whether it is loaded, and was not used for that time. Does not block. */
    boolean idleFor(Duration time) {
        return tokenizer != null && System.nanoTime() - lastUsed >= time.toNanos();
    }

    /** Blocks. */
    synchronized void unload() {
        var loaded = tokenizer;
        tokenizer = null;
        if (loaded != null) {
            loaded.close();
        }
    }
}
