package io.claudeflow.swarm.cli.task.table;

import io.claudeflow.swarm.cli.process.Usage;
import io.claudeflow.swarm.cli.terminal.Phrases;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.documents.table.CsvWriter;
import io.claudeflow.swarm.documents.table.OutputTable;
import io.claudeflow.swarm.documents.table.TableFormat;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/**
 * A file for the table of a task's items. Its extension chooses the format.
 *
 * @param replaces whether the table may take the place of an existing file
 */
public record TableFile(Path path, boolean replaces) {
    /** With this name, a terminal gets aligned columns, and a pipe gets CSV. */
    public static final String STANDARD_OUTPUT = "-";

    /** Throws Invalid if the file could not be written, so that this is known before any model is paid. */
    public TableFile {
        if (path.endsWith(STANDARD_OUTPUT)) {
            path = Path.of(STANDARD_OUTPUT);
        } else if (!isName(path.toString())) {
            throw new SwarmException(ErrorCode.INVALID,
                    "--output: the name " + path.getFileName() + " has to end with .csv, .xlsx or .jsonl");
        } else {
            Usage.requireWritable("--output", path);
        }
    }

    public TableFile(Path path) {
        this(path, true);
    }

    public static boolean isName(String name) {
        return TableFormat.of(name).isPresent();
    }

    /** An earlier file stays as it is unless the whole table was written. Throws Invalid, which says how to get the table again. */
    public void write(OutputTable table, String task, Terminal terminal) {
        if (!path.endsWith(STANDARD_OUTPUT)) {
            save(table, task, terminal);
        } else if (terminal.interactive()) {
            AlignedTable.print(table, task, terminal);
        } else {
            CsvWriter.lines(table).forEach(terminal::line);
        }
    }

    private void save(OutputTable table, String task, Terminal terminal) {
        try {
            // A link stays a link, and a private file stays private.
            var target = replaces && Files.exists(path) ? path.toRealPath() : path;
            // Nobody can have left a link with this name, and two commands do not share it.
            var partial = target.resolveSibling("." + UUID.randomUUID() + ".partial");
            try {
                try (var out = new BufferedOutputStream(Files.newOutputStream(partial))) {
                    if (Files.exists(target)) {
                        Files.setPosixFilePermissions(partial, Files.getPosixFilePermissions(target));
                    }
                    TableFormat.of(path.toString())
                            .orElseThrow()
                            .write(table, out, terminal::warn);
                }
                if (replaces) {
                    Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
                } else {
                    Files.move(partial, path);
                }
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "--output: " + path + " was not written: "
                    + (e instanceof FileAlreadyExistsException ? "it has been created meanwhile" : e.getMessage())
                    + "; the swarm still has the table, so correct that and run: swarm task items " + task
                    + " --output FILE", e);
        }
        terminal.say("The table with " + Phrases.counted(table.rows().size(), "row") + " is in " + path);
    }
}
