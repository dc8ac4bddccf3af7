package io.claudeflow.swarm.hivemind.adapter.raft;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Holds up a replica that receives a snapshot for several election timeouts, as a busy machine does. It uses a log call that Ratis makes
 * after it has forgotten the group's members, and before it takes those of the snapshot.
 */
final class SlowSnapshotInstallation extends TurboFilter implements AutoCloseable {
    private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final CompletableFuture<Boolean> delay = new CompletableFuture<>();

    SlowSnapshotInstallation() {
        logging.addTurboFilter(this);
    }

    boolean hasEnded() {
        return delay.isDone();
    }

    @Override
    public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] values,
            Throwable cause) {
        if ("{}: set new configuration {} from snapshot".equals(format)) {
            delay.completeOnTimeout(true, 4, TimeUnit.SECONDS).join();
        }
        return FilterReply.NEUTRAL;
    }

    @Override
    public void close() {
        logging.getTurboFilterList().remove(this);
    }
}
