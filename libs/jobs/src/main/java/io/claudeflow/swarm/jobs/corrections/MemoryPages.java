package io.claudeflow.swarm.jobs.corrections;

import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.StoredCorrections;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** @param folder the beginning of the keys, which stands for the person */
record MemoryPages(MemoryClient memory, String folder) implements Pages {
    private static final int READ_AT_ONCE = 4;

    @Override
    public List<Version> list() throws InterruptedException {
        var versions = new ArrayList<Version>();
        memory.list(StoredCorrections.NAMESPACE, Map.of("prefix", folder + "/", "limit", "1000"), entry -> {
            var name = entry.path("key").asText().substring(folder.length() + 1);
            if (name.matches("0|[1-9][0-9]{0,8}")) {
                versions.add(new Version(Integer.parseInt(name), entry.path("version").asText(),
                        entry.path("owner").asText().startsWith("user/")));
            }
        });
        versions.sort(Comparator.comparingInt(Version::number));
        return versions;
    }

    @Override
    public List<String> read(List<Version> pages) throws InterruptedException {
        var texts = new ArrayList<String>();
        try (var readers = Executors.newFixedThreadPool(READ_AT_ONCE)) {
            for (var text : readers.invokeAll(pages.stream()
                    .<Callable<String>>map(page -> () -> new String(memory.get(key(page)), StandardCharsets.UTF_8))
                    .toList())) {
                texts.add(text.get());
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SwarmException failure ? failure : new IllegalStateException(e);
        }
        return texts;
    }

    @Override
    public boolean write(Version page, String text) throws InterruptedException {
        boolean isNew = page.tag().isEmpty();
        try {
            // The entry is shared with nobody and never expires.
            var _ = memory.put(key(page), text.getBytes(StandardCharsets.UTF_8),
                    Map.of("Content-Type", "text/plain; charset=utf-8", "Swarm-Shared-With", "-", "Swarm-Ttl", "0",
                            isNew ? "If-None-Match" : "If-Match", isNew ? "*" : "\"" + page.tag() + "\""));
            return true;
        } catch (SwarmException e) {
            // If it is not known whether the page was written, the next attempt reads it.
            if (e.code().name().equals("PreconditionFailed") || e.code().equals(ErrorCode.INDETERMINATE)) {
                return false;
            } else if (e.code().name().equals("MemoryFull")) {
                throw new SwarmException(e.code(),
                        e.getMessage() + ". Then make this change again; your earlier corrections"
                                + " still apply",
                        e);
            }
            throw e;
        }
    }

    private String key(Version page) {
        return StoredCorrections.NAMESPACE + "/" + folder + "/" + page.number();
    }
}
