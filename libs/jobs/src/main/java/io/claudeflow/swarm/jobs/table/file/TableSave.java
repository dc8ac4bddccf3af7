package io.claudeflow.swarm.jobs.table.file;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.tables.book.Book;
import io.claudeflow.swarm.tables.book.StoreState;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.TableFormat;
import io.claudeflow.swarm.tables.table.WorkbookDrafts;
import io.claudeflow.swarm.tables.xlsx.NotUpdatableException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Writes one table to a file, in one step. It updates a workbook of the swarm, and keeps a copy of anything else that would be lost. */
final class TableSave {
    private final OutputTable table;
    private final Path path;
    private final TableFormat format;
    private final Path target;
    /** The temporary file. Its name is random, so nobody can have planted a link under that name, and no other command uses it. */
    private final Path partial;
    private final List<String> notices = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private @Nullable String reasonForCopy;
    private boolean updated;
    private boolean toCheck;

    /** @param target the file behind the path, if that is a link */
    TableSave(OutputTable table, Path path, Path target) {
        this.table = table;
        this.path = path;
        this.target = target;
        format = TableFormat.of(path.toString()).orElseThrow();
        partial = target.resolveSibling("." + UUID.randomUUID() + ".partial");
    }

    /** How many bytes a workbook may take. The rest is for the table, and for the work of merging them. */
    static long heapForAWorkbook() {
        return Runtime.getRuntime().maxMemory() * 2 / 5;
    }

    /** Throws FileAlreadyExistsException if there is a file, or a dangling link that the table may not replace. */
    void create(boolean replacesLink, Listener listener) throws IOException {
        try {
            writeAnew();
            if (replacesLink && Files.isSymbolicLink(target)) {
                Files.delete(target);
            }
            Files.move(partial, target);
        } finally {
            Files.deleteIfExists(partial);
        }
        report(listener);
    }

    /** Returns whether the update has marked further rows to check. */
    boolean replace(StoreState store, Listener listener) throws IOException {
        try {
            var earlier = new EarlierFile(target);
            if (format != TableFormat.XLSX || Files.size(target) == 0) {
                writeAnew();
                reasonForCopy = lossIn(earlier);
            } else {
                update(store);
            }
            earlier.lock().ifPresent(lock -> {
                warnings.add(path + " seems to be open in Excel or LibreOffice, because there is " + lock.getFileName()
                        + "; load it again to see this table. If you save it there instead, run this command again");
                reasonForCopy = reasonForCopy == null && updated ? "it is open in another program" : reasonForCopy;
            });
            if (earlier.wasSavedMeanwhile()) {
                reasonForCopy = "it was saved while the table was written, and the table lacks those changes";
            }
            if (reasonForCopy != null) {
                var copy = earlier.keep();
                warnings.addFirst(
                        "the earlier " + path.getFileName() + " is kept as " + copy + ", because " + reasonForCopy);
            }
            Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
        report(listener);
        return toCheck;
    }

    private void update(StoreState store) throws IOException {
        try (var book = Book.open(target, heapForAWorkbook()); var out = open()) {
            book.keep(table.rules());
            var report = book.write(WorkbookDrafts.of(table), store, out);
            notices.addAll(report.notices());
            warnings.addAll(report.warnings());
            reasonForCopy = report.loss();
            toCheck = report.toCheck();
            updated = true;
        } catch (NotUpdatableException e) {
            reasonForCopy = e.getMessage();
        } catch (RuntimeException e) {
            // Any program may have saved the workbook, so a reference or a number in it can be malformed.
            reasonForCopy = "it has something that the swarm cannot read: " + e.getMessage();
        }
        if (updated) {
            flush();
        } else {
            writeAnew();
        }
    }

    /** For a file that is replaced as a whole, returns what the earlier file has and the new file lacks, or null if nothing is lost. */
    private @Nullable String lossIn(EarlierFile earlier) throws IOException {
        if (!earlier.isReplaceableBy(partial)) {
            return "the swarm has not written it, or it was changed since";
        }
        return Files.size(target) > 0 && table.origins().stream().anyMatch(OutputTable.Origin::failed)
                && earlier.hasAnswersThatAreNotIn(partial, Math.max(1, table.inputColumns()))
                        ? "items that have an answer in it have now failed"
                        : null;
    }

    private void writeAnew() throws IOException {
        try (var out = open()) {
            format.write(table, out, warnings::add);
        }
        if (format != TableFormat.XLSX) {
            EarlierFile.stamp(partial);
        }
        flush();
    }

    private OutputStream open() throws IOException {
        Files.deleteIfExists(partial);
        // A signal skips the finally blocks.
        partial.toFile().deleteOnExit();
        var out = new BufferedOutputStream(Files.newOutputStream(partial));
        try {
            if (Files.exists(target)) {
                EarlierFile.passOnAccess(target, partial);
            }
            return out;
        } catch (IOException e) {
            out.close();
            throw e;
        }
    }

    /** Otherwise a loss of power could leave an empty file in the place of a person's work. */
    private void flush() throws IOException {
        try (var file = FileChannel.open(partial, StandardOpenOption.READ)) {
            file.force(true);
        }
    }

    private void report(Listener listener) {
        warnings.stream().map(Phrases::printable).forEach(listener::warn);
        listener.say("The table with " + Phrases.counted(table.rows().size(), "row") + " is in " + path
                + (updated ? ", which was updated" : ""));
        notices.stream().map(Phrases::printable).forEach(listener::say);
    }
}
