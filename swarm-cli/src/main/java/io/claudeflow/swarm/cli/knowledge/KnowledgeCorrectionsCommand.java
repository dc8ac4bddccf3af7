package io.claudeflow.swarm.cli.knowledge;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.corrections.CorrectionStore;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm knowledge corrections}. */
@Command(name = "corrections", description = "List the values that you have corrected, and the rows that you have confirmed. 'swarm knowledge retract' takes their ids.")
public final class KnowledgeCorrectionsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Option(names = "--item", paramLabel = "TEXT", description = "List only the items whose name contains this text.")
    private String item = "";

    @Option(names = "--json", description = "Print JSON Lines, with whole values.")
    private boolean json;

    public KnowledgeCorrectionsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context);
                var memory = Services.memory(api, where.cluster(api))) {
            var stored = new CorrectionStore(memory, api.person()).read();
            var entries = stored.contents()
                    .stream()
                    .flatMap(content -> stored.of(content).stream())
                    .filter(correction -> correction.item().contains(item))
                    .sorted(Comparator.comparing(Correction::item))
                    .flatMap(KnowledgeCorrectionsCommand::entries)
                    .toList();
            if (json) {
                entries.forEach(entry -> context.terminal().line(Answers.text(entry)));
            } else if (entries.isEmpty()) {
                context.terminal().say(api.person() + " has no " + (item.isEmpty() ? "" : "such ") + "corrections.");
            } else {
                Columns.printWithHeader(context.terminal(),
                        Stream.concat(Stream.of(List.of("ID", "ITEM", "FIELD", "VALUE", "MODEL", "TIME", "ELEMENT")),
                                entries.stream().map(KnowledgeCorrectionsCommand::row)).toList());
            }
        }
        return ExitCode.OK;
    }

    /** One for each corrected value, and one for all that are confirmed as they were. */
    private static Stream<ObjectNode> entries(Correction correction) {
        var entries = new ArrayList<ObjectNode>();
        var confirmed = JsonNodeFactory.instance.objectNode();
        correction.values().forEach((pointer, value) -> {
            if (value.changed()) {
                var entry = entry(correction.id(pointer), correction, value.time()).put("field",
                        correction.field(pointer));
                entry.set("value", value.value());
                entries.add(value.was().isMissingNode() ? entry : entry.set("model", value.was()));
            } else {
                confirmed.set(correction.field(pointer), value.value());
            }
        });
        if (correction.confirmed() || !confirmed.isEmpty()) {
            entries.add(entry(correction.confirmationId(), correction, correction.time()).set("confirmed", confirmed));
        }
        return entries.stream();
    }

    private static ObjectNode entry(String id, Correction correction, Instant time) {
        var entry = JsonNodeFactory.instance.objectNode()
                .put("id", id)
                .put("item", correction.item())
                .put("content", correction.content())
                .put("time", time.equals(Instant.EPOCH) ? null : time.truncatedTo(ChronoUnit.SECONDS).toString());
        return correction.element().list().isEmpty() ? entry : entry.set("element", correction.element().json());
    }

    private static List<String> row(ObjectNode entry) {
        boolean confirmation = entry.has("confirmed");
        return Stream.of(entry.path("id").asText(), entry.path("item").asText(),
                confirmation ? "(confirmed)" : entry.path("field").asText(),
                confirmation ? Phrases.counted(entry.path("confirmed").size(), "value") : brief(entry, "value"),
                brief(entry, "model"), entry.path("time").asText(""), brief(entry, "element"))
                .map(cell -> Phrases.printable(cell.replace('\t', ' ')))
                .toList();
    }

    private static String brief(ObjectNode entry, String key) {
        return entry.has(key) ? Answers.brief(entry.path(key)) : "";
    }
}
