package io.claudeflow.swarm.cli.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Prints models as the neural service describes them. */
record ModelPrinter(Terminal terminal) {
    private static final int DIGEST = 12;

    public void list(JsonNode models) {
        var rows = new ArrayList<>(List.of(List.of("NAME", "TYPE", "STATE", "VERSION", "AGENTS")));
        models.forEach(model -> rows
                .add(List.of(model.path("name").asText(), model.path("type").asText(), model.path("state").asText(),
                        joined(serving(model).map(version -> version.path("number").asText()), "-"), agents(model))));
        Columns.print(terminal, rows);
        models.valueStream()
                .map(model -> model.path("problem").asText())
                .filter(problem -> !problem.isEmpty())
                .forEach(terminal::say);
    }

    public void show(JsonNode model) {
        var rows = new ArrayList<List<String>>();
        for (var field : List.of("Name", "Type", "Path", "State", "Problem")) {
            rows.add(List.of(field + ":", model.path(field.toLowerCase(Locale.ROOT)).asText()));
        }
        rows.add(List.of("Agents:", agents(model)));
        serving(model).findFirst().map(version -> version.path("signature")).ifPresent(signature -> {
            signature.path("inputs").forEach(tensor -> rows.add(List.of("Input:", tensor(tensor))));
            signature.path("outputs").forEach(tensor -> rows.add(List.of("Output:", tensor(tensor))));
        });
        rows.add(List.of("Training:", model.has("training") ? training(model.path("training")) : ""));
        rows.removeIf(row -> row.getLast().isEmpty());
        Columns.print(terminal, rows);
        if (!model.path("versions").isEmpty()) {
            terminal.line("");
            versions(model);
        }
    }

    public void versions(JsonNode model) {
        var rows = new ArrayList<>(List.of(List.of("VERSION", "REQUESTS", "SHA256", "ORIGIN")));
        model.path("versions")
                .forEach(version -> rows.add(List.of(version.path("number").asText(),
                        version.path("percent").asText() + "%",
                        digest(version.path("sha256")),
                        version.path("origin").asText()
                                + (version.has("comparison") ? ": " + errors(version.path("comparison")) : ""))));
        Columns.print(terminal, rows);
    }

    public void rounds(JsonNode sync) {
        var rounds = new ArrayList<>(List.of(List.of("ROUND", "MODEL", "STATE", "REPLICAS", "REFUSED", "VERSION")));
        for (var round : sync.path("rounds")) {
            var refused = round.path("refused")
                    .propertyStream()
                    .map(one -> one.getKey() + ":" + one.getValue().asText());
            rounds.add(
                    List.of(round.path("number").asText(), round.path("model").asText(), round.path("state").asText(),
                            joined(round.path("contributors").valueStream().map(JsonNode::asText), "-"),
                            joined(refused, "-"), round.path("version").asText()));
        }
        Columns.print(terminal, rounds);
        terminal.line("");
        var replicas = new ArrayList<>(List.of(List.of("REPLICA", "DIGEST OF ALL VERSIONS")));
        for (var replica : sync.path("replicas")) {
            replicas.add(List.of(replica.path("ordinal").asText(), digest(replica.path("digest"))));
        }
        Columns.print(terminal, replicas);
    }

    private static String digest(JsonNode sha256) {
        return sha256.asText().substring(0, DIGEST);
    }

    public static String training(JsonNode training) {
        var state = training.path("state").asText("Deleted") + ": ";
        if (training.has("comparison")) {
            return state + errors(training.path("comparison")) + " (" + training.at("/comparison/samples").asInt()
                    + " held-out samples)";
        }
        return state + training.path("problem")
                .asText("epoch " + training.path("epoch").asInt() + " of " + training.path("epochs").asInt()
                        + (training.has("validationError")
                                ? ", validation error " + number(training.path("validationError"))
                                : ""));
    }

    private static String errors(JsonNode comparison) {
        return "error " + number(comparison.path("error")) + ", version " + comparison.path("servingVersion").asInt()
                + " has " + number(comparison.path("servingError"));
    }

    private static String number(JsonNode value) {
        return String.format(Locale.ROOT, "%.3g", value.asDouble());
    }

    private static String tensor(JsonNode tensor) {
        return tensor.path("name").asText() + " " + tensor.path("datatype").asText()
                + tensor.path("shape").valueStream().map(JsonNode::asText).toList();
    }

    private static Stream<JsonNode> serving(JsonNode model) {
        return model.path("versions").valueStream().filter(version -> version.path("percent").asInt() > 0);
    }

    private static String agents(JsonNode model) {
        return joined(model.path("agents").valueStream().map(JsonNode::asText), "all");
    }

    private static String joined(Stream<String> words, String none) {
        return words.reduce((one, other) -> one + "," + other).orElse(none);
    }
}
