package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** Lets one process at a time start a swarm for a job, take it over, or stop it for being idle. The end of a process releases it. */
final class StartLock implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final int SILENT_POLLS = 40;

    /** A file lock belongs to the whole process, in which the calls of the MCP server overlap. */
    private static final Semaphore IN_PROCESS = new Semaphore(1);

    private final FileChannel channel;

    private StartLock(FileChannel channel) {
        this.channel = channel;
    }

    static StartLock acquire(DataDirectory data, Listener listener) throws IOException, InterruptedException {
        IN_PROCESS.acquire();
        try {
            return lockFile(data, listener);
        } catch (IOException | InterruptedException | RuntimeException e) {
            IN_PROCESS.release();
            throw e;
        }
    }

    private static StartLock lockFile(DataDirectory data, Listener listener) throws IOException, InterruptedException {
        var channel = FileChannel.open(data.path().resolve("start.lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        try {
            for (int polls = 0; channel.tryLock() == null; polls++) {
                if (polls == SILENT_POLLS) {
                    listener.say("Waiting for another process, which is starting or stopping the swarm…");
                } else if (polls > LIMIT.dividedBy(POLL_INTERVAL)) {
                    throw new SwarmException(ErrorCode.INDETERMINATE,
                            "another command has been starting the swarm in " + data.path() + " for "
                                    + LIMIT.toMinutes() + " minutes; end it, and try again");
                }
                Thread.sleep(POLL_INTERVAL);
            }
            return new StartLock(channel);
        } catch (IOException | InterruptedException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            IN_PROCESS.release();
        }
    }
}
