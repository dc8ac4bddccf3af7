package io.claudeflow.swarm.workspace.secret;

import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Searches files for secrets, and makes the mask for them. One thread uses it. */
public final class FileSecrets {
    /** This limit bounds the time of a search. It does not apply to files with credentials. */
    private static final long MAX_BYTES = 256 << 20;
    /** This limit bounds the memory that a mask needs. */
    private static final int MAX_SECRETS = 50_000;
    /** A larger file is read in pieces. They overlap, so that each secret is whole in one of them. */
    private static final int PIECE_BYTES = 4 << 20;
    private static final int OVERLAP_BYTES = 256 << 10;
    private static final String ADVICE = "; list files that the task does not need in a .swarmignore";
    /** Each value that is looked up in the sources takes time. Further ones are masked everywhere. */
    private static final int MAX_COMPARED = 1_000;
    /** Such a value occurs in any output by chance. */
    private static final Pattern SHORT = Pattern.compile("(?s).{0,5}|\\d{0,7}");
    private static final Pattern SINGLE_WORD = Pattern.compile("\\p{L}{1,11}|\\d+");

    private final Set<Setting> found = new LinkedHashSet<>();
    private final Set<String> filesWithSecrets = new HashSet<>();
    private final List<String> skipped = new ArrayList<>();
    private long admittedBytes;
    private boolean missesCredentials;

    /** @param path it tells the kind of the file, and need not be unique */
    record Candidate(String path, SearchedFile kind, FileVersion file) {}

    /** Searches those of the files that may have secrets. The keys are their paths. */
    public FileSecrets search(Map<String, FileVersion> files) throws IOException {
        var candidates = new ArrayList<Candidate>();
        files.forEach((path, file) -> SearchedFile.of(path)
                .ifPresent(kind -> candidates.add(new Candidate(path, kind, file))));
        // The largest files are the most likely ones to be data.
        candidates.sort(Comparator.comparing((Candidate candidate) -> candidate.kind() != SearchedFile.CREDENTIALS)
                .thenComparingLong(candidate -> candidate.file().size()));
        for (var candidate : candidates) {
            if (candidate.file().mode() != FileVersion.Mode.LINK
                    && admit(candidate.path(), candidate.kind(), candidate.file().size())) {
                search(candidate);
            }
        }
        return this;
    }

    /** Counts a file against the limit of bytes, and returns whether it is to be searched. */
    boolean admit(String path, SearchedFile kind, long size) {
        if (kind == SearchedFile.CREDENTIALS) {
            return true;
        }
        if (admittedBytes + size > MAX_BYTES) {
            skipped.add(path);
            return false;
        }
        admittedBytes += size;
        return true;
    }

    void search(Candidate candidate) throws IOException {
        try (var in = candidate.file().content().open()) {
            var piece = in.readNBytes((int) Math.min(candidate.file().size(), PIECE_BYTES));
            while (searchPiece(candidate, piece) && piece.length == PIECE_BYTES) {
                System.arraycopy(piece, PIECE_BYTES - OVERLAP_BYTES, piece, 0, OVERLAP_BYTES);
                int length = OVERLAP_BYTES + in.readNBytes(piece, OVERLAP_BYTES, PIECE_BYTES - OVERLAP_BYTES);
                piece = length == PIECE_BYTES ? piece : Arrays.copyOf(piece, length);
            }
        }
    }

    /** Returns whether the mask has room for all secrets of the piece. */
    private boolean searchPiece(Candidate candidate, byte[] piece) {
        // Without its zero bytes, text in UTF-16 is readable too.
        var text = new String(piece, StandardCharsets.UTF_8).replace("\0", "");
        for (var setting : Setting.in(candidate.path(), candidate.kind(), text)) {
            filesWithSecrets.add(candidate.path());
            if (found.size() >= MAX_SECRETS && !found.contains(setting)) {
                skipped.add(candidate.path());
                missesCredentials |= candidate.kind() == SearchedFile.CREDENTIALS;
                return false;
            }
            found.add(setting);
        }
        return true;
    }

    /** Says which files were not searched whole, if there are any. */
    public Optional<String> gap() {
        return skipped.stream()
                .findFirst()
                .map(first -> "the search for secrets is limited to " + (MAX_BYTES >> 20) + " MiB of settings and "
                        + MAX_SECRETS + " secrets, so it has not covered " + first
                        + (skipped.size() > 1 ? " and " + (skipped.size() - 1) + " more" : "") + ADVICE);
    }

    /** Whether the mask lacks secrets of a file with credentials. No model may then get the files. */
    public boolean missesCredentials() {
        return missesCredentials;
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
        found.stream().limit(MAX_COMPARED).forEach(setting -> values.put(setting.value(), setting.value()));
        var words = SourceWords.among(values, others, (_, value) -> !SINGLE_WORD.matcher(value).matches());
        return SecretMask.ofValues(found.stream()
                .map(setting -> SHORT.matcher(setting.value()).matches() || words.contains(setting.value())
                        ? new SecretMask.Value("", setting.text())
                        : new SecretMask.Value(setting.beforeValue(), setting.value()))
                .toList());
    }
}
