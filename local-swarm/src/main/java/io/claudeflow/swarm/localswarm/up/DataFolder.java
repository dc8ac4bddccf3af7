package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.selection.Clients;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.Lifetime;
import io.claudeflow.swarm.client.selection.RunRecord;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.local.DiskReserve;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** The command line's own files in a data directory; the local cluster locks the directory and manages the others. */
final class DataFolder {
    private static final ErrorCode IN_USE = new ErrorCode("InUse", ErrorCode.Blame.USER);
    private static final ErrorCode UNWRITABLE = new ErrorCode("DataDirectory", ErrorCode.Blame.RESOURCE);

    private DataFolder() {}

    /** Fails if a swarm is already running in the directory. */
    static void requireFree(DataDirectory data) {
        RunRecord.running(data.runRecord()).ifPresent(run -> {
            throw new SwarmException(IN_USE, "a swarm already runs in " + data.path() + " (process " + run.pid()
                    + "); end it with: swarm down, or start another beside it with --swarm NAME");
        });
    }

    /** Creates the directory, accessible only to its owner, and the folder for logs. */
    static void make(DataDirectory data) {
        DiskReserve.releaseIfFull(data.path());
        try {
            for (var above = data.path(); above != null; above = above.getParent()) {
                if (Files.exists(above) && !Files.isDirectory(above)) {
                    throw new IOException(above + " is a file");
                }
            }
            boolean fresh = !Files.exists(data.path());
            Files.createDirectories(data.log().getParent());
            if (fresh && Files.getFileStore(data.path()).supportsFileAttributeView("posix")) {
                Files.setPosixFilePermissions(data.path(), PosixFilePermissions.fromString("rwx------"));
            }
        } catch (IOException e) {
            throw unwritable(data, e);
        }
    }

    /** Records that this process runs the swarm, for other commands. */
    static void record(DataDirectory data, Map<String, Long> terms, Lifetime lifetime) {
        try {
            lifetime.write(data);
            if (lifetime != Lifetime.UNTIL_DOWN) {
                new Clients(data).track();
            } else {
                new Clients(data).close();
            }
            RunRecord.ofThisProcess(terms).write(data.runRecord());
        } catch (IOException e) {
            throw unwritable(data, e);
        }
    }

    /** From now on, only a job or {@code swarm up} starts the swarm. */
    static void stayDown(DataDirectory data) {
        try {
            Lifetime.UNTIL_DOWN.write(data);
        } catch (IOException e) {
            throw unwritable(data, e);
        }
    }

    /** Removes the record. */
    static void forget(DataDirectory data) {
        try {
            Files.deleteIfExists(data.runRecord());
        } catch (IOException e) {
            // The record of an ended process is ignored anyway.
        }
    }

    static SwarmException unwritable(DataDirectory data, IOException failure) {
        return new SwarmException(UNWRITABLE, data.path() + " cannot be written: " + reason(failure)
                + "; make room or make it writable, or name another directory with --data-dir", failure);
    }

    private static String reason(IOException failure) {
        return switch (failure) {
            case AccessDeniedException denied -> "permission denied at " + denied.getFile();
            case FileSystemException file when file.getReason() != null -> file.getFile() + ": " + file.getReason();
            default -> String.valueOf(failure.getMessage());
        };
    }
}
