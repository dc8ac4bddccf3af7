package io.claudeflow.swarm.jobs.saved;

import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Progress;
import io.claudeflow.swarm.jobs.extract.items.ExtractDocuments;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Adds the documents of one dropped file to a table. {@link ExtractDocuments} decides what is a document, as it does for a job. Blocks. */
final class FileDrop {
    private final TableFolder folder;
    private final DropLimits limits;
    private final List<String> skipped = new ArrayList<>();
    private int added;
    private int known;

    private FileDrop(TableFolder folder, DropLimits limits) {
        this.folder = folder;
        this.limits = limits;
    }

    /** Throws TooLarge at a limit. The documents of a zip file that were added before that stay. */
    static Dropped add(TableFolder folder, DropLimits limits, String name, InputStream bytes) {
        var drop = new FileDrop(folder, limits);
        try {
            var staging = folder.incomingFolder();
            try {
                drop.add(staging, DocumentNames.safe(name), bytes);
            } finally {
                FileTrees.remove(staging);
            }
        } catch (IOException e) {
            throw folder.failure(e);
        }
        return new Dropped(drop.added, drop.known, List.copyOf(drop.skipped));
    }

    private void add(Path staging, String name, InputStream bytes) throws IOException {
        var file = staging.resolve(name);
        long limit = ExtractDocuments.isZip(name) ? limits.zipBytes() : limits.fileBytes();
        Files.createDirectories(file.resolveSibling(""));
        receive(bytes, file, limit, name);
        try (var documents = new ExtractDocuments(staging, null)) {
            documents.addAsFound(name);
            skipped.addAll(documents.notices());
            skipped.addAll(documents.unread());
            for (var document : documents.files().entrySet()) {
                if (documents.isUnread(document.getKey())) {
                    continue;
                }
                if (ExtractDocuments.isZip(document.getKey())) {
                    skipped.add(document.getKey()
                            + " cannot be unpacked, because it is damaged, too large, or inside another zip file");
                } else {
                    store(document.getKey(), document.getValue());
                }
            }
        }
    }

    private static void receive(InputStream bytes, Path file, long limit, String name) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            var buffer = new byte[64 << 10];
            long size = 0;
            for (int count = bytes.read(buffer); count >= 0; count = bytes.read(buffer)) {
                size += count;
                require(size <= limit, name + " is larger than " + Progress.size(limit) + ".");
                out.write(buffer, 0, count);
            }
        }
    }

    /** The file comes before its line in the log, so a crash between the two leaves no document without its file. */
    private void store(String name, FileVersion document) throws IOException {
        var content = document.digest();
        if (folder.read(log -> log.pathOf(content))
                .map(folder.documents()::resolve)
                .filter(Files::exists)
                .isPresent()) {
            known++;
            return;
        }
        var copy = folder.incoming(document);
        try {
            boolean isNew = folder.write(log -> {
                var present = log.pathOf(content);
                if (present.isPresent()) {
                    folder.place(copy, present.get());
                    return false;
                }
                require(log.count() < limits.files() && log.bytes() + document.size() <= limits.totalBytes(),
                        "The table is full. It takes " + Phrases.counted(limits.files(), "document") + " and "
                                + Progress.size(limits.totalBytes()) + ". Begin a new table for further documents.");
                var path = log.freePath(name);
                folder.place(copy, path);
                log.add(path, document.size(), content);
                return true;
            });
            added += isNew ? 1 : 0;
            known += isNew ? 0 : 1;
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private static void require(boolean fits, String problem) {
        if (!fits) {
            throw new SwarmException(ErrorCode.TOO_LARGE, problem);
        }
    }
}
