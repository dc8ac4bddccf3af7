package io.claudeflow.swarm.jobs.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.workspace.input.InputFiles;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link TaskRequest} for candidates, and for the check that chooses among them.
 *
 * @param parts the most parts into which a wide failure is divided; null: the default of the swarm
 * @param protect patterns of the files that a patch must not change
 * @param stopIfPassing whether the task ends before a model is paid if the check passes without a patch
 * @param stopIfMissing whether the task ends before a model is paid if the check seems to lack a file or a program
 * @param swarmChoosesCount whether the swarm chooses the number of candidates if none is given, even if they work at once
 */
public record CandidateRequest(@Nullable Integer candidates, @Nullable String check, boolean inTurn,
        boolean noPatchReview, boolean noBaseline, boolean requireProof, @Nullable Integer repairs,
        @Nullable Integer parts, List<String> protect, boolean stopIfPassing, boolean stopIfMissing,
        boolean swarmChoosesCount) {
    private static final int MAX_PARTS = 64;

    public CandidateRequest {
        protect = List.copyOf(protect);
    }

    /** Collects the fields of a {@link CandidateRequest}. One thread uses a builder. */
    public static final class Builder {
        public @Nullable Integer candidates;
        public @Nullable String check;
        public boolean inTurn;
        public boolean noPatchReview;
        public boolean noBaseline;
        public boolean requireProof;
        public @Nullable Integer repairs;
        public @Nullable Integer parts;
        public List<String> protect = List.of();
        public boolean stopIfPassing;
        public boolean stopIfMissing;
        public boolean swarmChoosesCount;

        public CandidateRequest build() {
            return new CandidateRequest(candidates, check, inTurn, noPatchReview, noBaseline, requireProof, repairs,
                    parts, protect, stopIfPassing, stopIfMissing, swarmChoosesCount);
        }
    }

    CandidateRequest withStopIfMissing(boolean stops) {
        return new CandidateRequest(candidates, check, inTurn, noPatchReview, noBaseline, requireProof, repairs,
                parts, protect, stopIfPassing, stops, swarmChoosesCount);
    }

    boolean given() {
        return candidates != null || check != null || inTurn;
    }

    /** Throws Invalid for options that do not go together. */
    void validate(ModelRequest model, boolean hasFiles, boolean copies, boolean sandboxChosen) {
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
        require(parts == null || parts >= 1 && parts <= MAX_PARTS, "--parts may be 1 to " + MAX_PARTS);
        require(parts == null || parts == 1 || inTurn && model.given() && check != null && !noBaseline,
                "--parts needs --in-turn, --prompt and --check, and does not go with --no-baseline");
        require(candidates == null || !model.tools().contains("shell") || hasFiles || sandboxChosen,
                "--candidates with --tool shell has no files to work on; add --input . for a patch of this folder, or --sandbox if the candidates need no files");
    }

    /** How many agents may work on the task. Where the swarm chooses that number, this is its choice for one model. */
    int count(boolean hasFiles) {
        return Objects.requireNonNullElse(candidates, leavesCountOpen() || !hasFiles && check != null ? 3 : 1);
    }

    private boolean leavesCountOpen() {
        return candidates == null && (inTurn || swarmChoosesCount);
    }

    void addTo(ObjectNode fields, ModelRequest model, boolean hasFiles) {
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
            Optional.ofNullable(parts).ifPresent(limit -> consensus.put("parts", limit));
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

    /** @param models the models of the task, in the order of their turns */
    void warnOfModelsWithoutTurn(List<String> models, boolean hasFiles, Listener listener) {
        int count = count(hasFiles);
        if (check == null || !hasFiles || leavesCountOpen() || count < 1 || count >= models.size()) {
            return;
        }
        listener.warn("the task has " + Phrases.counted(count, "candidate") + " for " + models.size()
                + " models, so there is no turn for " + String.join(", ", models.subList(count, models.size()))
                + " after " + models.get(count - 1) + "; to give each model one, use --candidates " + models.size());
    }

    void warnOfIgnoredFolder(@Nullable InputFiles files, Caller caller) throws InterruptedException {
        if (files != null && check != null && files.folders().containsValue("")) {
            new UserRepository(caller.directory()).topIfIgnored(caller.home())
                    .ifPresent(top -> caller.listener()
                            .warn("git ignores this folder, and the task gets none of the sources in "
                                    + top
                                    + "; to let it change them, use: swarm fix "
                                    + Phrases.quoted(String.valueOf(check))));
        }
    }
}
