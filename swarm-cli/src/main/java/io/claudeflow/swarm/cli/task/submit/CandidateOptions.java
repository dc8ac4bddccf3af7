package io.claudeflow.swarm.cli.task.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.workspace.input.InputFiles;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The part of a {@link TaskRequest} for candidates, and for the check that chooses among them. */
public final class CandidateOptions {
    @Option(names = "--candidates", paramLabel = "N", description = "How many agents answer independently. If the answers to a prompt differ, their models judge them.")
    public @Nullable Integer candidates;

    @Option(names = "--check", paramLabel = "SCRIPT", description = "Has to succeed for a candidate to count. It gets $ANSWER, and a copy of the inputs with that candidate's changes.")
    public @Nullable String check;

    @Option(names = "--in-turn", description = "Start a candidate only if the one before it has no good patch. One review replaces the judges. Default for --candidates: one for each of several models, or 3.")
    public boolean inTurn;

    @Option(names = "--no-patch-review", description = "With --in-turn: do not ask a model to review a patch that has passed.")
    public boolean noPatchReview;

    @Option(names = "--no-baseline", description = "Run the check only on the candidates' patches, for a check with side effects. No patch is then proven.")
    public boolean noBaseline;

    @Option(names = "--require-proof", description = "Fail unless a patch is proven: the check has to fail without its fix, and pass with it.")
    public boolean requireProof;

    @Option(names = "--repairs", paramLabel = "N", description = "How often the models go on with the output of their checks when no patch passes. One of these rounds asks for a test if no patch is proven. Default: 2, and 0 with --no-baseline.")
    public @Nullable Integer repairs;

    @Option(names = "--protect", paramLabel = "GLOB", description = "Reject a patch that adds, changes or deletes such a file. The pattern is written as in .gitignore; may be repeated.")
    public List<String> protect = List.of();

    /** These two end the task after its baseline, before a model is paid. Only {@code swarm fix} sets them. */
    public boolean stopIfPassing;
    public boolean stopIfMissing;

    /** Whether the swarm chooses the number of candidates if none is given, even if they work at once. */
    public boolean swarmChoosesCount;

    boolean given() {
        return candidates != null || check != null || inTurn;
    }

    /** Throws Invalid for options that do not go together. */
    void validate(PromptOptions model, boolean hasFiles, boolean copies, boolean sandboxChosen) {
        require((!noBaseline || check != null && hasFiles) && (protect.isEmpty() || hasFiles || copies),
                "--protect needs --input, and --no-baseline needs --input and --check; --repo can replace --input");
        require(!requireProof || !noBaseline,
                "--require-proof does not go with --no-baseline, because a proof runs the check without the patch; remove one of them");
        require(!requireProof || check != null && hasFiles,
                "--require-proof needs --input and --check; --repo can replace --input");
        require(repairs == null || check != null && hasFiles && model.given(),
                "--repairs needs --prompt, --input and --check; --repo can replace --input");
        require(!inTurn || hasFiles, "--in-turn needs --input or --repo, because it chooses among patches");
        require(!noPatchReview || inTurn && model.given(), "--no-patch-review needs --in-turn and --prompt");
        require(candidates == null || !model.tools.contains("shell") || hasFiles || sandboxChosen,
                "--candidates with --tool shell has no files to work on; add --input . for a patch of this folder, or --sandbox if the candidates need no files");
    }

    /** How many agents may work on the task. Where the swarm chooses that number, this is its choice for one model. */
    int count(boolean hasFiles) {
        return Objects.requireNonNullElse(candidates, leavesCountOpen() || !hasFiles && check != null ? 3 : 1);
    }

    private boolean leavesCountOpen() {
        return candidates == null && (inTurn || swarmChoosesCount);
    }

    void addTo(ObjectNode fields, PromptOptions model, boolean hasFiles) {
        protect.forEach(glob -> fields.withArrayProperty("protect").add(glob));
        if (given()) {
            var consensus = fields.put("strategy", "consensus").putObject("consensus");
            if (!leavesCountOpen()) {
                consensus.put("candidates", count(hasFiles));
            }
            consensus.put("judge", model.given());
            if (inTurn) {
                consensus.put("inTurn", true);
            }
            if (noPatchReview) {
                consensus.put("patchReview", false);
            }
            Optional.ofNullable(repairs).ifPresent(limit -> consensus.put("repairs", limit));
            if (requireProof) {
                consensus.put("requireProof", true);
            }
            if (noBaseline) {
                consensus.put("baseline", false);
            }
            Optional.ofNullable(check).ifPresent(script -> consensus.putObject("check").put("task", script));
            if (stopIfPassing) {
                consensus.put("stopIfPassing", true);
            }
            if (stopIfMissing) {
                consensus.put("stopIfMissing", true);
            }
        }
    }

    /** @param models those of the task, in the order of their turns */
    void warnOfModelsWithoutTurn(List<String> models, boolean hasFiles, Terminal terminal) {
        int count = count(hasFiles);
        if (check == null || !hasFiles || leavesCountOpen() || count < 1 || count >= models.size()) {
            return;
        }
        terminal.warn("the task has " + Phrases.counted(count, "candidate") + " for " + models.size()
                + " models, so there is no turn for " + String.join(", ", models.subList(count, models.size()))
                + " after " + models.get(count - 1) + "; to give each model one, use --candidates " + models.size());
    }

    void warnOfIgnoredFolder(@Nullable InputFiles files, CommandContext context) throws InterruptedException {
        if (files != null && check != null && files.folders().containsValue("")) {
            new UserRepository(context.directory()).topIfIgnored(context.home())
                    .ifPresent(top -> context.terminal()
                            .warn("git ignores this folder, and the task gets none of the sources in "
                                    + top
                                    + "; to let it change them, use: swarm fix "
                                    + Phrases.quoted(String.valueOf(check))));
        }
    }
}
