package io.claudeflow.swarm.memory.adapter.bus;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Topic;
import io.claudeflow.swarm.memory.access.Quotas;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Makes the quota of an agent one for all gateways: each publishes what it has stored and deleted, once for each turn of its event loop. A new
 * gateway asks the others for their totals, because its own first survey may take minutes. Used on the memory's context.
 */
public final class QuotaExchange {
    private static final Topic<Report> REPORTS = new Topic<>("memory.quotas", Report.class);

    private final Context context;
    private final Bus bus;
    private final String clusterUid;
    private final Quotas quotas;
    private final String id = UUID.randomUUID().toString();
    private final Map<String, Long> unpublished = new HashMap<>();

    enum Kind {
        CHANGES,
        TOTALS_WANTED,
        TOTALS
    }

    record Report(String clusterUid, String gateway, Kind kind, Map<String, Long> bytes) {}

    public QuotaExchange(Context context, Bus bus, String clusterUid, Quotas quotas) {
        this.context = context;
        this.bus = bus;
        this.clusterUid = clusterUid;
        this.quotas = quotas;
    }

    /** The subscription ends with the verticle. */
    public Future<Void> start() {
        if (!quotas.wanted()) {
            return Future.succeededFuture();
        }
        quotas.onChange(this::changed);
        return bus.subscribe(REPORTS, this::heard).onSuccess(_ -> askForTotals()).mapEmpty();
    }

    /** The others may not know of the subscription yet when they answer for the first time. */
    private void askForTotals() {
        if (quotas.totals().isEmpty()) {
            publish(Kind.TOTALS_WANTED, Map.of());
            context.owner().setTimer(1_000, _ -> askForTotals());
        }
    }

    private void changed(String owner, long more) {
        if (unpublished.isEmpty()) {
            context.runOnContext(_ -> publishChanges());
        }
        unpublished.merge(owner, more, Long::sum);
    }

    private void publishChanges() {
        unpublished.values().removeIf(more -> more == 0);
        if (!unpublished.isEmpty()) {
            publish(Kind.CHANGES, Map.copyOf(unpublished));
            unpublished.clear();
        }
    }

    private void heard(Report report) {
        if (!report.clusterUid().equals(clusterUid) || report.gateway().equals(id)) {
            return;
        }
        switch (report.kind()) {
            case CHANGES -> quotas.changedElsewhere(report.bytes());
            case TOTALS_WANTED -> {
                publishChanges();
                quotas.totals().ifPresent(totals -> publish(Kind.TOTALS, totals));
            }
            case TOTALS -> {
                if (quotas.totals().isEmpty()) {
                    quotas.counted(report.bytes());
                }
            }
        }
    }

    private void publish(Kind kind, Map<String, Long> bytes) {
        bus.publish(REPORTS, new Report(clusterUid, id, kind, bytes));
    }
}
