package io.claudeflow.swarm.client.selection;

import io.claudeflow.swarm.kit.process.ProcessRecord;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * Record of the process that runs a local swarm. It is ignored if the process has ended or another one has the same PID now.
 *
 * @param pid the process ID
 * @param started start time of the process, as precise as the system reports it; the epoch if it does not
 * @param terms Raft term of each SwarmCluster, by its UID, before any pod of this run had started
 * @param directory where the swarm was started; empty: unknown
 */
public record RunRecord(long pid, Instant started, Map<String, Long> terms, String directory) {
    private static final String TERM = "term.";
    /** Path of the record itself, which reveals a copied data directory: its record belongs to another swarm's process. */
    private static final String FILE = "file";

    public RunRecord {
        terms = Map.copyOf(terms);
    }

    /** A record of this process. */
    public static RunRecord ofThisProcess(Map<String, Long> terms) {
        var self = ProcessHandle.current();
        return new RunRecord(self.pid(), self.info().startInstant().orElse(Instant.EPOCH), terms,
                Path.of("").toAbsolutePath().toString());
    }

    /** The record in that file, if its process is still running. */
    public static Optional<RunRecord> running(Path file) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file)));
        } catch (IOException e) {
            // The file does not exist or cannot be read. In the second case the first write of the next start reports the reason.
            return Optional.empty();
        }
        try {
            var written = properties.getProperty(FILE);
            return written != null && ProcessRecord.copied(Path.of(written), file)
                    ? Optional.empty()
                    : Optional.of(read(properties)).filter(record -> record.process().isPresent());
        } catch (IllegalArgumentException | java.time.DateTimeException e) {
            // The file has another format, or was cut off by a full disk.
            return Optional.empty();
        }
    }

    private static RunRecord read(Properties properties) {
        var terms = new HashMap<String, Long>();
        for (var name : properties.stringPropertyNames()) {
            if (name.startsWith(TERM)) {
                terms.put(name.substring(TERM.length()), Long.parseLong(properties.getProperty(name)));
            }
        }
        return new RunRecord(Long.parseLong(properties.getProperty("pid", "")),
                Instant.parse(properties.getProperty("started", "")), terms, properties.getProperty("directory", ""));
    }

    /** The process, if it is still running and is the same one. */
    public Optional<ProcessHandle> process() {
        return ProcessHandle.of(pid)
                .filter(Processes::runs)
                .filter(handle -> handle.info().startInstant().orElse(Instant.EPOCH).equals(started));
    }

    /** Replaces the file atomically: a reader sees the old record or the new one. */
    public void write(Path file) throws IOException {
        var properties = new Properties();
        properties.setProperty("pid", Long.toString(pid));
        properties.setProperty("started", started.toString());
        properties.setProperty(FILE, file.toAbsolutePath().normalize().toString());
        properties.setProperty("directory", directory);
        terms.forEach((cluster, term) -> properties.setProperty(TERM + cluster, Long.toString(term)));
        var text = new StringWriter();
        properties.store(text, null);
        var fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(fresh, text.toString());
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
