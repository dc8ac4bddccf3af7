package io.claudeflow.swarm.spec.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.MonitoringSpec;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.spec.ClusterDefaults;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The alert rules of one swarm: the default ones of {@code alerts.yaml}, and those of its spec. All look only at that swarm's series.
 *
 * @param file     the content of a Prometheus rule file, which is also the spec of a PrometheusRule
 * @param problems why rules of the spec were left out
 */
public record SwarmRules(ObjectNode file, List<String> problems) {
    /** The page that an alert links to, unless an administrator gives its URL. */
    public static final String RUNBOOKS = "docs/operating/alerts.md";

    private static final JsonNode DEFAULTS = Templates.read("alerts.yaml");

    public SwarmRules {
        problems = List.copyOf(problems);
    }

    /** The rules of a SwarmCluster as the API server has returned it. */
    public static SwarmRules of(JsonNode cluster, String runbooks) {
        return of(Serialization.unmarshal(cluster.toString(), SwarmCluster.class), runbooks);
    }

    /** @param runbooks the URL of docs/operating/alerts.md */
    public static SwarmRules of(SwarmCluster cluster, String runbooks) {
        var swarm = new Swarm(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        var file = Json.MAPPER.createObjectNode();
        var groups = file.putArray("groups");
        var defaults = groups.addObject().put("name", swarm.group("defaults")).putArray("rules");
        int replicas = ClusterDefaults.hivemindReplicas(cluster);
        for (var template : DEFAULTS) {
            var name = template.path("alert").asText();
            var expression = template.path("expr")
                    .asText()
                    .replace("$replicas", String.valueOf(replicas))
                    .replace("$quorum", String.valueOf(replicas / 2 + 1));
            defaults.add(swarm.rule(name, expression, template.path("for").asText(), template.path("severity").asText(),
                    template.path("summary").asText(), runbooks + "#" + name.toLowerCase(Locale.ROOT)));
        }
        var own = Json.MAPPER.createArrayNode();
        var problems = new ArrayList<String>();
        var monitoring = cluster.getSpec().monitoring();
        for (var rule : monitoring == null ? List.<MonitoringSpec.AlertRuleSpec>of() : monitoring.alertRules()) {
            try {
                own.add(swarm.rule(rule, runbooks));
            } catch (IllegalArgumentException e) {
                problems.add("spec.monitoring.alertRules[" + rule.name() + "] is left out: " + e.getMessage() + ".");
            }
        }
        if (!own.isEmpty()) {
            groups.addObject().put("name", swarm.group("alertRules")).set("rules", own);
        }
        return new SwarmRules(file, problems);
    }

    private record Swarm(String namespace, String name) {
        private static final Duration MAX_DURATION = Duration.ofDays(365);

        String group(String part) {
            return "swarm/" + namespace + "/" + name + "/" + part;
        }

        ObjectNode rule(MonitoringSpec.AlertRuleSpec rule, String runbooks) {
            var severity = Objects.requireNonNullElse(rule.severity(), "warning");
            if (severity.contains("{{")) {
                throw new IllegalArgumentException("Prometheus would read the {{ in its severity as a template");
            }
            var duration = Durations.parse(Objects.requireNonNullElse(rule.duration(), "0s"));
            if (duration.compareTo(MAX_DURATION) > 0) {
                throw new IllegalArgumentException("its duration is longer than a year");
            }
            return rule(rule.name(), rule.expression(), Durations.format(duration.truncatedTo(ChronoUnit.SECONDS)),
                    severity, "The rule " + rule.name() + " in spec.monitoring.alertRules holds.",
                    runbooks + "#your-own-rules");
        }

        ObjectNode rule(String alert, String expression, String duration, String severity, String summary,
                String runbook) {
            var rule = Json.MAPPER.createObjectNode()
                    .put("alert", alert)
                    .put("expr", PromQl.scoped(expression, "namespace=\"" + namespace + "\",swarm=\"" + name + "\""))
                    .put("for", duration);
            rule.putObject("labels").put("severity", severity).put("namespace", namespace).put("swarm", name);
            rule.putObject("annotations")
                    .put("summary", "Swarm " + namespace + "/" + name + ": " + summary)
                    .put("runbook_url", runbook);
            return rule;
        }
    }
}
