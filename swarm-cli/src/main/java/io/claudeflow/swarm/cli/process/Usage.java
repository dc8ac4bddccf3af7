package io.claudeflow.swarm.cli.process;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;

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
}
