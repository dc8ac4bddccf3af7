package io.claudeflow.swarm.jobs.table.runs;

import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.StoredText;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Reads the texts of items, which the agents have stored, a batch at a time. */
public record StoredTexts(Memory memory) {
    public interface Memory {
        /** Returns the stored texts by their contents. A content without a stored text is absent. */
        Map<String, String> read(List<String> contents) throws InterruptedException;
    }

    /** The texts that a saved table keeps, because the memory drops texts when it needs room. */
    public interface Saved {
        Saved NONE = _ -> Optional.empty();

        Optional<String> text(String content);
    }

    /** How many texts could not be read, and why. */
    public record Loss(int count, String reason) {}

    public static StoredTexts in(Supplier<MemoryClient> memory) {
        return new StoredTexts(contents -> memory.get().texts(StoredText.NAMESPACE, contents));
    }

    /** Returns a reader that asks the memory only for the texts that are not saved elsewhere. */
    public StoredTexts after(Saved saved) {
        return new StoredTexts(contents -> {
            var texts = new HashMap<String, String>();
            contents.forEach(content -> saved.text(content).ifPresent(text -> texts.put(content, text)));
            var others = contents.stream().filter(content -> !texts.containsKey(content)).toList();
            texts.putAll(others.isEmpty() ? Map.of() : memory.read(others));
            return texts;
        });
    }

    /** Gives each content with its text to the reader, on several threads at once. */
    public Optional<Loss> read(Collection<String> contents, BiConsumer<String, String> reader)
            throws InterruptedException {
        var all = List.copyOf(contents);
        int lost = all.size();
        for (int from = 0; from < all.size(); from += MemoryClient.MAX_BATCH) {
            Map<String, String> texts;
            try {
                texts = memory.read(all.subList(from, Math.min(all.size(), from + MemoryClient.MAX_BATCH)));
            } catch (SwarmException e) {
                return Optional.of(new Loss(lost, "their text cannot be read: " + e.getMessage()));
            }
            lost -= texts.size();
            texts.entrySet().parallelStream().forEach(one -> reader.accept(one.getKey(), one.getValue()));
        }
        return lost == 0
                ? Optional.empty()
                : Optional.of(new Loss(lost, "the shared memory lacks their text. It keeps that after a"
                        + " run with sources, as long as it has room"));
    }
}
