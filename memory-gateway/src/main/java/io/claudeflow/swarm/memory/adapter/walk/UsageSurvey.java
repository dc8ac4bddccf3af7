package io.claudeflow.swarm.memory.adapter.walk;

import io.claudeflow.swarm.memory.access.Quotas;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the stored bytes of each owner every half minute, because other gateways write too, and entries expire. */
public final class UsageSurvey extends RepeatedJob {
    private static final Logger LOG = LoggerFactory.getLogger(UsageSurvey.class);
    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final EntryWalk walk;
    private final Quotas quotas;

    /** @param context of the store and of the quotas */
    public UsageSurvey(Context context, EntryStore store, Quotas quotas) {
        this.walk = new EntryWalk(context, store);
        this.quotas = quotas;
    }

    /** Starts the survey if there is a quota. */
    public Future<Void> start() {
        if (quotas.wanted()) {
            repeat("survey", () -> count() ? PERIOD : RETRY);
        }
        return Future.succeededFuture();
    }

    private boolean count() throws InterruptedException {
        try {
            var bytes = new HashMap<String, Long>();
            onContext(quotas::surveyBegins);
            walk.forEach(listed -> bytes.merge(listed.stored().entry().owner(), listed.stored().size(), Long::sum));
            onContext(() -> quotas.surveyed(bytes));
            return true;
        } catch (RuntimeException e) {
            LOG.atDebug().setCause(e).log("the memory does not say what is kept, asking again");
            return false;
        }
    }

    private void onContext(Runnable action) {
        walk.ask(() -> {
            action.run();
            return Future.succeededFuture();
        });
    }
}
