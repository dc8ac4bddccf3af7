package io.claudeflow.swarm.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.options.TextOrJson;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.service.EventReader;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm events}. */
@Command(name = "events", description = {
    "Print what has happened to the tasks, steps, agents, decisions and topology of a swarm.",
    "With --follow it continues when the connection is lost, without missing or repeating an event.",
    "For example: swarm events -f --type task.failed,agent"})
public final class EventsCommand implements Callable<Integer> {
    private static final long PAUSE_MILLIS = 1_000;
    private static final Duration KEPT = Duration.ofHours(1);

    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Option(names = {"-f", "--follow"}, description = "Keep printing new events.")
    private boolean follow;

    @Option(names = "--since", paramLabel = "TIME", converter = DurationConverter.class, description = "How far to go back, up to 1h. Default: 1h, and 0s with --follow.")
    private @Nullable Duration since;

    @Option(names = "--type", paramLabel = "TYPES", description = "Show only events of these types, for example task or task.failed,agent.")
    private @Nullable String types;

    @Option(names = "--subject", paramLabel = "NAME", description = "Show only events of the task, agent or decision with this name or UID.")
    private @Nullable String subject;

    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT", description = "text, or json for a CloudEvent on each line. Default: text.")
    private TextOrJson output = TextOrJson.text;

    @Option(names = "--agent", paramLabel = "NAME", description = "Show the events that this agent may see. Default: those that a human user may see.")
    private @Nullable String agent;

    public EventsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var stream = new EventReader(this::print);
        var query = query();
        boolean told = false;
        while (true) {
            try (var api = where.api(context);
                    var hivemind = new HivemindClient(
                            Services.openAtLeader(api, where.cluster(api), "hivemind", agent))) {
                boolean complete = hivemind.events(query, stream);
                if (context.terminal().closed() || complete && !follow) {
                    return ExitCode.OK;
                }
                told = false;
            } catch (SwarmException e) {
                if (!follow || !e.code().equals(ErrorCode.UNAVAILABLE)) {
                    throw e;
                }
                if (!told) {
                    context.terminal().say(e.getMessage() + "; trying again");
                }
                told = true;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private Map<String, String> query() {
        var query = new LinkedHashMap<String, String>();
        query.put("follow", String.valueOf(follow));
        if (since != null || !follow) {
            query.put("since", Durations.format(since == null ? KEPT : since));
        }
        if (types != null) {
            query.put("type", types);
        }
        if (subject != null) {
            query.put("subject", subject);
        }
        return query;
    }

    /** Returns whether to continue. */
    private boolean print(String kind, JsonNode event) {
        var terminal = context.terminal();
        if (kind.equals("resync")) {
            terminal.say("swarm: " + event.path("reason").asText());
        } else {
            terminal.line(
                    output == TextOrJson.json ? new String(Json.bytes(event), StandardCharsets.UTF_8) : line(event));
        }
        return !terminal.closed();
    }

    private static String line(JsonNode event) {
        var details = event.path("data")
                .properties()
                .stream()
                .filter(field -> !field.getKey().equals("uid"))
                .map(field -> field.getKey() + "=" + Phrases.quoted(field.getValue().asText()))
                .collect(Collectors.joining(" "));
        var time = Instant.parse(event.path("time").asText()).truncatedTo(ChronoUnit.SECONDS);
        // Names and messages come from users and scripts, so they must not reach the terminal as control characters.
        return "%s  %-20s  %s  %s"
                .formatted(time, event.path("type").asText().substring("swarm.".length()),
                        event.path("subject").asText(), details)
                .replaceAll("\\p{Cc}", " ")
                .stripTrailing();
    }
}
