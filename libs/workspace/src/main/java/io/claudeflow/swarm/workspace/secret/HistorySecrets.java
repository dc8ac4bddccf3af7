package io.claudeflow.swarm.workspace.secret;

import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Git;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Searches all versions of a repository's files with credentials and settings, the newest ones first. */
public final class HistorySecrets {
    /** A record of {@code git log --raw -z}, with the id of the new content and the path. */
    private static final Pattern CHANGE = Pattern.compile(" (\\p{XDigit}{40,64}) [AMT]+\0([^\0]+)\0");

    private record Version(String id, String path, SearchedFile kind) {}

    private HistorySecrets() {}

    /**
     * @param git runs in a repository whose settings no command of a task has written
     * @param scratch a file for the output of git, which this method deletes
     */
    public static void search(Git git, Path scratch, FileSecrets secrets) throws IOException {
        try {
            var versions = versions(git, scratch);
            if (versions.isEmpty()) {
                return;
            }
            var headers = headersWithinLimits(git, scratch, versions, secrets);
            git.write(scratch, out -> Git.write(out, lines(List.copyOf(headers.keySet()))), "cat-file", "--batch");
            try (var contents = FileChannel.open(scratch)) {
                long offset = 0;
                for (var entry : headers.entrySet()) {
                    offset += entry.getValue().length() + 1;
                    long size = size(entry.getValue());
                    secrets.search(new FileSecrets.Candidate(entry.getKey().path(), entry.getKey().kind(),
                            FileVersion.of(contents, offset, size)));
                    offset += size + 1;
                }
            }
        } finally {
            Files.deleteIfExists(scratch);
        }
    }

    private static List<Version> versions(Git git, Path scratch) throws IOException {
        git.write(scratch, _ -> {}, "log", "--format=", "--raw", "-z", "-c", "--root", "--no-abbrev", "--no-renames",
                "--all");
        var kinds = new HashMap<String, Optional<SearchedFile>>();
        try (var log = new Scanner(new InputStreamReader(Files.newInputStream(scratch), StandardCharsets.UTF_8))) {
            return log.findAll(CHANGE)
                    .flatMap(change -> kinds.computeIfAbsent(change.group(2), SearchedFile::of)
                            .map(kind -> new Version(change.group(1), change.group(2), kind))
                            .stream())
                    .distinct()
                    .sorted(Comparator.comparing(Version::kind))
                    .toList();
        }
    }

    /** Returns the line that git prints before the content of each version. A partial clone lacks some versions, which no step can read either. */
    private static Map<Version, String> headersWithinLimits(Git git, Path scratch, List<Version> versions,
            FileSecrets secrets) throws IOException {
        git.write(scratch, out -> Git.write(out, lines(versions)), "cat-file", "--batch-check");
        var answers = Files.readAllLines(scratch);
        var headers = new LinkedHashMap<Version, String>();
        for (int at = 0; at < versions.size(); at++) {
            var header = answers.get(at);
            var version = versions.get(at);
            if (header.contains(" blob ") && secrets.admit(version.path(), version.kind(), size(header))) {
                headers.put(version, header);
            }
        }
        return headers;
    }

    private static long size(String header) {
        return Long.parseLong(header.substring(header.lastIndexOf(' ') + 1));
    }

    private static String lines(List<Version> versions) {
        return versions.stream().map(version -> version.id() + "\n").collect(Collectors.joining());
    }
}
