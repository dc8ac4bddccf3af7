package io.claudeflow.swarm.cli.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Paint;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.resource.Selection;
import io.claudeflow.swarm.client.yaml.Documents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Prints one object for people: metadata, spec, status, conditions and Events. */
record Description(KubeApi api, Terminal terminal) {
    /** The named object, or all of its type. */
    public List<KubeObject> objects(Selection.Target target, String namespace) {
        var name = target.name();
        if (name != null) {
            return List.of(new KubeObject(api.get(target.type().path(namespace, name))));
        }
        var objects = api.list(target.type().path(namespace));
        objects.forEach(object -> ((ObjectNode) object.json()).put("kind", target.type().kind()));
        return objects;
    }

    public void print(KubeObject object) {
        field("Name", object.name());
        if (!object.namespace().isEmpty()) {
            field("Namespace", object.namespace());
        }
        field("Kind", object.kind());
        field("Created", object.text("metadata.creationTimestamp") + age(object, "metadata.creationTimestamp"));
        if (!object.text("metadata.deletionTimestamp").isEmpty()) {
            field("Terminating", "since " + object.text("metadata.deletionTimestamp") + ", held by "
                    + String.join(", ", object.texts("metadata.finalizers")));
        }
        object.map("metadata.labels").forEach((key, value) -> field("Label", key + "=" + value));
        section("Spec", object.json().path("spec"));
        var status = object.json().path("status").deepCopy();
        if (status instanceof ObjectNode fields) {
            fields.remove("conditions");
        }
        section("Status", status);
        conditions(object);
        events(object);
    }

    private void conditions(KubeObject object) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("  TYPE", "STATUS", "REASON", "MESSAGE"));
        object.conditions()
                .forEach(condition -> rows
                        .add(List.of("  " + condition.type(), condition.status(), condition.reason(),
                                condition.message())));
        if (rows.size() > 1) {
            head("Conditions");
            Columns.printWithHeader(terminal, rows);
        }
    }

    private void events(KubeObject object) {
        var namespace = object.namespace().isEmpty() ? "default" : object.namespace();
        var events = api.list("api/v1/namespaces/" + namespace + "/events"
                + KubeApi.query(Map.of("fieldSelector", "involvedObject.uid=" + object.uid())));
        head("Events");
        if (events.isEmpty()) {
            terminal.line("  none");
            return;
        }
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("  TYPE", "REASON", "AGE", "FROM", "MESSAGE"));
        for (var event : events) {
            var last = event.text("lastTimestamp").isEmpty() ? "eventTime" : "lastTimestamp";
            int count = event.number("count", 1);
            rows.add(List.of("  " + event.text("type"), event.text("reason"),
                    age(event, last).strip().replaceAll("[()]| ago", "") + (count > 1 ? " (x" + count + ")" : ""),
                    event.text("source.component").isEmpty()
                            ? event.text("reportingComponent")
                            : event.text("source.component"),
                    event.text("message")));
        }
        Columns.printWithHeader(terminal, rows);
    }

    private void section(String name, JsonNode content) {
        if (content.isEmpty()) {
            return;
        }
        head(name);
        Documents.yaml(content).lines().forEach(line -> terminal.line("  " + line));
    }

    private void head(String name) {
        terminal.line(Paint.STRONG.on(name + ":", terminal.colour()));
    }

    private void field(String name, String value) {
        terminal.line(Paint.STRONG.on(String.format("%-12s", name + ":"), terminal.colour()) + " " + value);
    }

    private String age(KubeObject object, String path) {
        return object.instant(path)
                .map(instant -> " (" + Age.of(Duration.between(instant, Instant.now())) + " ago)")
                .orElse("");
    }
}
