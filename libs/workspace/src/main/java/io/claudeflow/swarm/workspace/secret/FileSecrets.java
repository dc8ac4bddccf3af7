package io.claudeflow.swarm.workspace.secret;

import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Searches files for secrets, and makes the mask for them. One thread uses it. */
public final class FileSecrets {
    /** A larger file is data. */
    static final int MAX_FILE_BYTES = 1 << 20;
    /** These limits bound the time of a search and the size of a mask. Files with credentials are searched first. */
    static final long MAX_BYTES = 32 << 20;
    private static final int MAX_SECRETS = 5_000;
    /** Such a value occurs in any output by chance. */
    private static final Pattern SHORT = Pattern.compile("(?s).{0,5}|\\d{0,7}");
    private static final Pattern SINGLE_WORD = Pattern.compile("\\p{L}{1,11}|\\d+");

    private final Set<Setting> found = new LinkedHashSet<>();
    private final Set<String> filesWithSecrets = new HashSet<>();

    /** @param path it tells the kind of the file, and need not be unique */
    record Candidate(String path, SearchedFile kind, FileVersion file) {}

    /** Searches those of the files that may have secrets. The keys are their paths. */
    public FileSecrets search(Map<String, FileVersion> files) throws IOException {
        var candidates = new ArrayList<Candidate>();
        files.forEach((path, file) -> SearchedFile.of(path)
                .ifPresent(kind -> candidates.add(new Candidate(path, kind, file))));
        search(candidates);
        return this;
    }

    void search(List<Candidate> candidates) throws IOException {
        long bytes = 0;
        for (var candidate : candidates.stream().sorted(Comparator.comparing(Candidate::kind)).toList()) {
            var file = candidate.file();
            if (file.mode() == FileVersion.Mode.LINK || file.size() > MAX_FILE_BYTES) {
                continue;
            }
            bytes += file.size();
            if (bytes > MAX_BYTES || found.size() >= MAX_SECRETS) {
                return;
            }
            // Without its zero bytes, text in UTF-16 is readable too.
            var text = new String(file.bytes(), StandardCharsets.UTF_8).replace("\0", "");
            var settings = Setting.in(candidate.path(), candidate.kind(), text);
            if (!settings.isEmpty()) {
                found.addAll(settings);
                filesWithSecrets.add(candidate.path());
            }
        }
    }

    /**
     * Returns the mask for all that was found. A value that is short, or an ordinary word of the sources, is masked only together with its name,
     * because masking it everywhere would garble the code.
     */
    public SecretMask mask(Map<String, FileVersion> sources) throws IOException {
        if (found.isEmpty()) {
            return SecretMask.NONE;
        }
        var others = new TreeMap<>(sources);
        others.keySet().removeAll(filesWithSecrets);
        var values = new HashMap<String, String>();
        found.forEach(setting -> values.put(setting.value(), setting.value()));
        var words = SourceWords.among(values, others, (_, value) -> !SINGLE_WORD.matcher(value).matches());
        return SecretMask.ofValues(found.stream()
                .map(setting -> SHORT.matcher(setting.value()).matches() || words.contains(setting.value())
                        ? setting.text()
                        : setting.value())
                .toList());
    }
}
