package io.claudeflow.swarm.jobs.repository;

import io.claudeflow.swarm.api.v1alpha1.task.RepositoriesSpec;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.documents.text.Encodings;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the repositories of a new task in their order, each of them once. Pure. */
public final class RepositoryList {
    private static final int MAX_LENGTH = 512;

    private final Map<String, RepositoryUrl> byIdentity = new LinkedHashMap<>();
    private final Set<String> duplicates = new LinkedHashSet<>();

    /**
     * Throws Invalid for a wrong address, and for one too many.
     *
     * @param source says where the user has written it
     */
    public void add(String text, String source) {
        var url = parse(text.strip(), source);
        if (byIdentity.putIfAbsent(url.identity(), url) != null) {
            duplicates.add(url.text());
        }
        Usage.require(byIdentity.size() <= RepositoriesSpec.MAX_URLS,
                source + ": a task takes at most " + RepositoriesSpec.MAX_URLS
                        + " repositories; split the list");
    }

    private static RepositoryUrl parse(String text, String source) {
        Usage.require(text.length() <= MAX_LENGTH,
                source + ": an address may have " + MAX_LENGTH + " characters, and this one has " + text.length());
        try {
            return RepositoryUrl.parse(text);
        } catch (ForgeException e) {
            throw new SwarmException(ErrorCode.INVALID, source + ": " + e.getMessage(), e);
        }
    }

    /** Adds the address on each line. A # at the start of a line or after a blank begins a comment. Throws Invalid, also if there is none. */
    public void addFile(String name, byte[] saved) {
        var lines = TextDecoder.plain(Encodings.decode(saved))
                .lines()
                .map(line -> line.replaceFirst("(?s)(^|\\s)#.*", "").strip())
                .toList();
        Usage.require(!lines.stream().allMatch(String::isEmpty),
                name + " names no repository; write one address on each line");
        for (int at = 0; at < lines.size(); at++) {
            if (!lines.get(at).isEmpty()) {
                add(lines.get(at), name + ", line " + (at + 1));
            }
        }
    }

    public List<RepositoryUrl> urls() {
        return List.copyOf(byIdentity.values());
    }

    /** The addresses that were left out, because an earlier one means the same repository. */
    public List<String> duplicates() {
        return List.copyOf(duplicates);
    }

    /** The servers of the repositories. */
    public List<String> origins() {
        return byIdentity.values().stream().map(RepositoryUrl::origin).distinct().toList();
    }
}
