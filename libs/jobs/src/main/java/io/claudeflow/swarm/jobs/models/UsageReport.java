package io.claudeflow.swarm.jobs.models;

import static io.claudeflow.swarm.client.caller.Phrases.grouped;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.UsageCost;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The usage that the hive-mind has counted, beside the SwarmCluster's budget. */
public final class UsageReport {
    private UsageReport() {}

    /** @param person whose tasks are listed; null or empty: those of all */
    public static String path(@Nullable String person) {
        return "/v1/usage" + (person == null || person.isEmpty() ? "" : "?by=" + PercentEncoding.of(person));
    }

    /** Adds {@code budget} and {@code summary} to the hive-mind's answer, whose period may have ended since its last call. */
    public static ObjectNode of(JsonNode counted, KubeObject cluster, Instant now) {
        ObjectNode report = counted.deepCopy();
        Instant until = null;
        var every = cluster.text("spec.budget.every");
        if (!every.isEmpty() && Durations.parse(every).toMillis() > 0) {
            var since = Instant.ofEpochMilli(new SwarmBudget(null, Durations.parse(every), null).period(now));
            if (new KubeObject(counted).instant("since").filter(begun -> !begun.isBefore(since)).isEmpty()) {
                report.put("since", since.toString())
                        .putObject("usage")
                        .put("calls", 0)
                        .put("inputTokens", 0)
                        .put("cachedTokens", 0)
                        .put("outputTokens", 0)
                        .putArray("models");
            }
            until = since.plus(Durations.parse(every));
        }
        var usage = report.path("usage");
        long tokens = usage.path("inputTokens").asLong() + usage.path("outputTokens").asLong();
        var summary = "The swarm has used " + grouped(tokens) + " tokens in "
                + Phrases.counted(usage.path("calls").asLong(), "call")
                + (report.has("since") ? " since " + report.path("since").asText() : "")
                + UsageCost.of(usage).sum().map(sum -> ", which cost " + sum + ".").orElse(".");
        var limit = cluster.json().at("/spec/budget/tokens");
        if (limit.isNumber()) {
            long left = Math.max(0, limit.asLong() - tokens);
            report.putObject("budget")
                    .put("tokens", limit.asLong())
                    .put("left", left)
                    .put("until", Objects.toString(until, null))
                    .removeNulls();
            summary += " " + grouped(left) + " of its " + grouped(limit.asLong()) + " tokens are left"
                    + (until == null ? "." : " until " + until + ".");
        }
        return report.put("summary",
                summary + (tokens > 0 && !usage.has("cost")
                        ? " Some calls had no price, or were stopped before the provider named their cost; swarm llm use --price sets one."
                        : ""));
    }
}
