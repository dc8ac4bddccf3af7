package io.claudeflow.swarm.client.caller;

import io.claudeflow.swarm.kit.error.ErrorCode;

/** Exit codes of the process. They are part of the command line's contract, and every help page lists them. */
public final class ExitCode {
    public static final int OK = 0;
    /** The command was tried and failed. */
    public static final int FAILED = 1;
    /** The command line or a file is wrong. */
    public static final int USAGE = 2;
    /** The API server does not answer, usually because the local swarm is not running. */
    public static final int NOT_RUNNING = 3;
    /** The named object does not exist. */
    public static final int NOT_FOUND = 4;
    /** A wait ran into its time limit. */
    public static final int TIMED_OUT = 5;
    /** Only a swarm's background process ends with it: it has not resumed the stored work, because a person has to agree first. */
    public static final int OPEN_WORK = 6;
    /** The task ran into its own timeout; the same code as timeout(1). */
    public static final int TASK_TIMED_OUT = 124;
    /** Interrupted by Ctrl-C; the JVM itself exits with this code. */
    public static final int INTERRUPTED = 130;

    /** The failure that leads to {@link #OPEN_WORK}. */
    public static final ErrorCode HAS_OPEN_WORK = new ErrorCode("OpenWork", ErrorCode.Blame.RESOURCE);

    private ExitCode() {}

    public static int of(ErrorCode code) {
        if (code.equals(ErrorCode.INVALID) || code.equals(Usage.UPLOAD_OVER_LIMIT)) {
            return USAGE;
        }
        if (code.equals(HAS_OPEN_WORK)) {
            return OPEN_WORK;
        }
        if (code.equals(ErrorCode.UNAVAILABLE)) {
            return NOT_RUNNING;
        }
        if (code.equals(ErrorCode.NOT_FOUND)) {
            return NOT_FOUND;
        }
        return code.blame() == ErrorCode.Blame.INDETERMINATE ? TIMED_OUT : FAILED;
    }
}
