package io.claudeflow.swarm.operator.cluster.adapter.monitoring;

import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;
import io.claudeflow.swarm.spec.monitoring.SwarmRules;
import java.util.HashMap;
import java.util.Map;

/**
 * What an administrator sets for the monitoring of all swarms.
 *
 * @param labels   further labels of PrometheusRules and dashboards, by which a Prometheus or a Grafana selects them
 * @param runbooks the URL of docs/operating/alerts.md
 * @param local    whether the swarms run on one machine, where it is normal to have no Prometheus
 */
public record MonitoringSettings(Map<String, String> labels, String runbooks, boolean local) {
    public MonitoringSettings {
        labels = Map.copyOf(labels);
    }

    public static MonitoringSettings from(Settings settings) {
        return new MonitoringSettings(
                settings.optional(OperatorVariables.MONITORING_LABELS, Map.of(), MonitoringSettings::labels),
                settings.optional(OperatorVariables.RUNBOOK_URL, SwarmRules.RUNBOOKS,
                        MonitoringSettings::runbooks),
                settings.flag(OperatorVariables.LOCAL, false));
    }

    private static Map<String, String> labels(String text) {
        var labels = new HashMap<String, String>();
        for (var label : text.split(",", -1)) {
            var parts = label.strip().split("=", -1);
            if (parts.length != 2 || parts[0].isEmpty()) {
                throw new IllegalArgumentException("allowed is a list such as release=prometheus,team=ai");
            }
            labels.put(parts[0], parts[1]);
        }
        return labels;
    }

    /** Prometheus would read braces as a template. */
    private static String runbooks(String url) {
        if (url.contains("{{")) {
            throw new IllegalArgumentException("a URL cannot contain {{");
        }
        return url;
    }
}
