package io.claudeflow.swarm.client.caller;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Refuses a request that is wrong in itself, so that the command ends with {@link ExitCode#USAGE}. */
public final class Usage {
    /** The user's files do not fit into the shared memory of a swarm that has no S3. */
    public static final ErrorCode UPLOAD_OVER_LIMIT = new ErrorCode("UploadOverLimit", ErrorCode.Blame.USER);

    private Usage() {}

    /** Throws Invalid with that message unless the condition holds. */
    public static void require(boolean holds, String message) {
        if (!holds) {
            throw new SwarmException(ErrorCode.INVALID, message);
        }
    }

    /** Throws Invalid unless a file with that path can be created. */
    public static void requireWritable(String option, Path file) {
        var folder = Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
        require(Files.isDirectory(folder) && Files.isWritable(folder) && !Files.isDirectory(file),
                option + ": " + file
                        + " cannot be written; check that its folder exists, and that you may write there");
    }
}
