package io.claudeflow.swarm.jobs.table.file;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.book.StoreState;
import io.claudeflow.swarm.tables.table.EarlierWorkbook;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.TableFormat;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A file for the table of a task's items. Its extension chooses the format.
 *
 * @param replaces whether the table may replace an existing file
 * @param redone accepts the names of the items and subtasks for which the caller has asked for a new answer, so that a workbook takes that answer
 */
public record TableFile(Path path, boolean replaces, Predicate<String> redone) {
    /** With this name, a terminal gets aligned columns, and a pipe gets CSV. */
    public static final String STANDARD_OUTPUT = "-";
    /** Stands for standard output, so the library writes no file. */
    public static final TableFile NONE = new TableFile(Path.of(STANDARD_OUTPUT));

    /** Throws Invalid if the file could not be written, so that this is known before any model is paid. */
    public TableFile {
        if (path.endsWith(STANDARD_OUTPUT)) {
            path = Path.of(STANDARD_OUTPUT);
        } else if (!isName(path.toString())) {
            throw new SwarmException(ErrorCode.INVALID,
                    "--output: the name " + path.getFileName() + " has to end with .csv, .xlsx or .jsonl");
        } else {
            Usage.requireWritable("--output", path);
            Usage.require(!EarlierFile.isReadOnly(path),
                    "--output: " + path + " is read-only; allow writing to it, or choose another name");
        }
    }

    public TableFile(Path path, boolean replaces) {
        this(path, replaces, _ -> false);
    }

    public TableFile(Path path) {
        this(path, true);
    }

    public static boolean isName(String name) {
        return TableFormat.of(name).isPresent();
    }

    public boolean isStandardOutput() {
        return path.endsWith(STANDARD_OUTPUT);
    }

    public boolean isWorkbook() {
        return TableFormat.of(path.toString()).filter(TableFormat.XLSX::equals).isPresent();
    }

    /** Throws Invalid if the file cannot have a row for each of that many items, so that this is known before any model is paid. */
    public void requireRoom(long items) {
        var problem = isWorkbook()
                ? WorkbookSize.problem(items, Runtime.getRuntime().maxMemory())
                : Optional.<String>empty();
        Usage.require(problem.isEmpty(),
                "--output: " + problem.orElse("") + "; a .csv or .jsonl file has no such limit");
    }

    /**
     * Returns the edits, the earlier answers and the rules of the file, if it is a workbook that {@link #write} will update.
     *
     * @param contents as for {@link EarlierWorkbook#read}
     * @param elements as for {@link EarlierWorkbook#read}
     */
    public EarlierWorkbook earlier(Set<String> contents, Function<Set<String>, Set<String>> elements,
            Listener listener) {
        return replaces && isWorkbook()
                ? EarlierWorkbook.read(path, TableSave.heapForAWorkbook(), contents, elements,
                        warning -> listener.warn(Phrases.printable(warning)))
                : EarlierWorkbook.NONE;
    }

    /**
     * Writes the table to this file, which must not be standard output. An earlier file stays as it is unless the whole table was written. Throws Invalid, which says how to get the table again.
     *
     * @param store what the store of corrections knows about the items of the table
     * @return whether the file has rows to check that the table does not have
     */
    public boolean write(OutputTable table, StoreState store, String task, Listener listener) {
        var tooLarge = isWorkbook()
                ? WorkbookSize.problem(table, Runtime.getRuntime().maxMemory())
                : Optional.<String>empty();
        if (tooLarge.isPresent()) {
            var other = new TableFile(Path.of(path + ".csv"), replaces);
            listener.warn(path + " was not written, because " + tooLarge.get() + "; the table goes to " + other.path);
            return other.save(table, store, task, listener);
        }
        return save(table, store, task, listener);
    }

    private boolean save(OutputTable table, StoreState store, String task, Listener listener) {
        try (var _ = TableLock.acquire(Files.exists(path) ? path.toRealPath() : path,
                () -> listener.say("Waiting for another command, which is writing " + path + "…"))) {
            if (!replaces || !Files.exists(path)) {
                new TableSave(table, path, path).create(replaces, listener);
            } else if (Files.size(path) > 0 && table.origins().stream().allMatch(OutputTable.Origin::failed)) {
                listener.warn(path
                        + " stays as it is, because no item has an answer; to see why, run: swarm task items " + task);
            } else {
                // If the path is a symbolic link, the file behind it is replaced, and the link stays.
                return new TableSave(table, path, path.toRealPath()).replace(store, listener);
            }
            return false;
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "--output: " + path + " was not written: "
                    + (e instanceof FileAlreadyExistsException ? "it has been created meanwhile" : e.getMessage())
                    + "; the swarm still has the table, so correct that and run: swarm task items " + task
                    + " --output FILE", e);
        }
    }
}
