package io.claudeflow.swarm.cli.decision;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.decision.Recount;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm decision recount}. */
@Command(name = "recount", description = {"Recount a decision's ballots locally, and compare with the recorded tally.",
    "Exits with 1 if a ballot is missing or was changed, or if the tally differs.",
    "For example, to recount offline: swarm decision recount ID --export > vote.json, and later swarm decision recount -f "
            + "vote.json"})
public final class DecisionRecountCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(arity = "0..1", paramLabel = "ID", description = "The id of the decision.")
    private @Nullable String id;
    @Option(names = {"-f",
        "--filename"}, paramLabel = "FILE", description = "Recount from a file with the output of --export.")
    private @Nullable Path file;
    @Option(names = "--export", description = "Print everything that a recount needs, instead of counting.")
    private boolean export;

    public DecisionRecountCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var ballots = ballots();
        if (export) {
            context.terminal().line(ballots.toPrettyString());
            return ExitCode.OK;
        }
        var recount = Recount.of(ballots);
        recount.lines().forEach(context.terminal()::line);
        return recount.right() ? ExitCode.OK : ExitCode.FAILED;
    }

    private JsonNode ballots() throws InterruptedException {
        Usage.require((id == null) != (file == null), "name a decision's id, or a file with -f");
        if (file != null) {
            var path = context.resolve(file);
            try {
                return new ObjectMapper().readTree(path.toFile());
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.INVALID, file + " cannot be read: " + e.getMessage(), e);
            }
        }
        try (var hivemind = where.hivemind(context)) {
            return hivemind.get(Decisions.path(String.valueOf(id)) + "/ballots");
        }
    }
}
