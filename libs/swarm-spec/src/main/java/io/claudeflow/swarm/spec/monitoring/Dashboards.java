package io.claudeflow.swarm.spec.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.Sha256;
import java.util.Map;
import java.util.TreeMap;

/** Writes Grafana's JSON for the dashboards of {@code dashboards.yaml}. Each has the variables datasource, namespace and swarm. */
public final class Dashboards {
    private static final JsonNode TEMPLATES = Templates.read("dashboards.yaml");
    private static final String SCOPE = "namespace=\"$namespace\",swarm=\"$swarm\"";
    private static final String RANGE = "[5m]";
    private static final int COLUMNS = 24;

    private Dashboards() {}

    /** The dashboards for any swarm, by file name. */
    public static Map<String, String> general() {
        return files("", "", "", "");
    }

    /** The dashboards that open with one swarm selected. Grafana needs other file names, titles and UIDs for each swarm. */
    public static Map<String, String> of(String namespace, String swarm) {
        return files(namespace, swarm, "-" + Sha256.hex(namespace + "/" + swarm).substring(0, 12),
                " (" + namespace + "/" + swarm + ")");
    }

    private static Map<String, String> files(String namespace, String swarm, String uidSuffix, String titleSuffix) {
        var files = new TreeMap<String, String>();
        for (var template : TEMPLATES) {
            var uid = template.path("uid").asText() + uidSuffix;
            var dashboard = Json.MAPPER.createObjectNode()
                    .put("uid", uid)
                    .put("title", template.path("title").asText() + titleSuffix)
                    .put("schemaVersion", 39)
                    .put("refresh", "30s")
                    .put("graphTooltip", 1);
            dashboard.putArray("tags").add("swarm");
            dashboard.putObject("time").put("from", "now-1h").put("to", "now");
            var variables = dashboard.putObject("templating").putArray("list");
            variables.addObject().put("name", "datasource").put("type", "datasource").put("query", "prometheus");
            variables.add(variable("namespace", "up{component=\"hivemind\"}", namespace));
            variables.add(variable("swarm", "up{component=\"hivemind\",namespace=\"$namespace\"}", swarm));
            layOut(template.path("rows"), dashboard.putArray("panels"));
            files.put(uid + ".json", dashboard.toPrettyString() + "\n");
        }
        return files;
    }

    private static ObjectNode variable(String label, String series, String selected) {
        var variable = withDatasource().put("name", label)
                .put("type", "query")
                .put("query", "label_values(" + series + ", " + label + ")")
                .put("refresh", 2)
                .put("sort", 1);
        if (!selected.isEmpty()) {
            variable.putObject("current").put("text", selected).put("value", selected);
        }
        return variable;
    }

    /** The panels of a row share its width. */
    private static void layOut(JsonNode rows, ArrayNode panels) {
        int y = 0;
        for (var row : rows) {
            int width = COLUMNS / row.size();
            int height = row.path(0).has("stat") ? 4 : 8;
            for (int at = 0; at < row.size(); at++) {
                var panel = panel(row.path(at)).put("id", panels.size() + 1);
                panel.putObject("gridPos").put("x", at * width).put("y", y).put("w", width).put("h", height);
                panels.add(panel);
            }
            y += height;
        }
    }

    private static ObjectNode panel(JsonNode template) {
        boolean stat = template.has("stat");
        var panel = withDatasource().put("type", stat ? "stat" : "timeseries")
                .put("title", template.path("title").asText())
                .put("description", template.path("description").asText());
        var defaults = panel.putObject("fieldConfig").putObject("defaults");
        defaults.put("unit", template.path("unit").asText()).put("min", 0);
        var targets = panel.putArray("targets");
        if (stat) {
            defaults.putObject("color").put("mode", "fixed").put("fixedColor", "text");
            target(targets, "", template.path("stat").asText()).put("instant", true);
        }
        for (var series : template.path("series").properties()) {
            var _ = target(targets, series.getKey(), series.getValue().asText());
        }
        return panel;
    }

    private static ObjectNode target(ArrayNode targets, String legend, String query) {
        var target = withDatasource().put("refId", Character.toString('A' + targets.size()))
                .put("legendFormat", legend)
                .put("expr", PromQl.scoped(query, SCOPE).replace(RANGE, "[$__rate_interval]"));
        targets.add(target);
        return target;
    }

    private static ObjectNode withDatasource() {
        var node = Json.MAPPER.createObjectNode();
        node.putObject("datasource").put("type", "prometheus").put("uid", "${datasource}");
        return node;
    }
}
