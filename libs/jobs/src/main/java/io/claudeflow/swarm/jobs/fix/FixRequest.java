package io.claudeflow.swarm.jobs.fix;

import static io.claudeflow.swarm.client.caller.Usage.require;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.task.TaskFolder;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import io.claudeflow.swarm.workspace.input.StoppedMerge;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a patch with which a check passes. A field without a description here is the option of {@code swarm fix} with that name.
 *
 * @param check the shell command that has to pass
 * @param prompt what to change; null: the job only makes the check pass, and ends at once if the check passes already
 * @param repository the address of a git repository; null: the job works on the caller's folder
 * @param tokenVariable the name of the caller's variable that has the token for the repository
 * @param variables the names of the caller's variables that the check gets
 */
public record FixRequest(String check, @Nullable String prompt, @Nullable Integer candidates, boolean atOnce,
        boolean noPatchReview, @Nullable Integer repairs, @Nullable Integer parts, boolean requireProof,
        List<String> protect,
        @Nullable BigDecimal maxCost, boolean flex, @Nullable Long tokens, @Nullable Integer turns,
        @Nullable String repository,
        boolean pullRequest, @Nullable String tokenVariable, @Nullable String author, @Nullable String setup,
        @Nullable Boolean borrow, List<Path> borrowPaths, List<String> variables, @Nullable Boolean sandbox,
        @Nullable Boolean network, @Nullable String timeout, @Nullable String execution) {
    private static final int MAX_CANDIDATES = 101;
    /** In dollars. This amount is the default of mini-swe-agent too. */
    private static final BigDecimal DEFAULT_COST = BigDecimal.valueOf(3);
    private static final String DEFAULT_PROMPT = "Make the failing check pass\n\nFind the cause, and fix it. Do not skip or remove tests, and change what a test expects only if that is wrong.";
    private static final String MERGE_PROMPT = "Finish the %s that has stopped\n\nResolve each conflict so that the changes of both sides are kept, as far as they fit together, and make the check pass. What one side has removed or replaced may go. Do not skip or remove any other test.";

    public FixRequest {
        protect = List.copyOf(protect);
        borrowPaths = List.copyOf(borrowPaths);
        variables = List.copyOf(variables);
    }

    /** Collects the fields of a {@link FixRequest}. One thread uses a builder. */
    public static final class Builder {
        public String check = "";
        public @Nullable String prompt;
        public @Nullable Integer candidates;
        public boolean atOnce;
        public boolean noPatchReview;
        public @Nullable Integer repairs;
        public @Nullable Integer parts;
        public boolean requireProof;
        public List<String> protect = List.of();
        public @Nullable BigDecimal maxCost;
        public boolean flex;
        public @Nullable Long tokens;
        public @Nullable Integer turns;
        public @Nullable String repository;
        public boolean pullRequest;
        public @Nullable String tokenVariable;
        public @Nullable String author;
        public @Nullable String setup;
        public @Nullable Boolean borrow;
        public List<Path> borrowPaths = List.of();
        public List<String> variables = List.of();
        public @Nullable Boolean sandbox;
        public @Nullable Boolean network;
        public @Nullable String timeout;
        public @Nullable String execution;

        public FixRequest build() {
            return new FixRequest(check, prompt, candidates, atOnce, noPatchReview, repairs, parts, requireProof,
                    protect,
                    maxCost, flex, tokens, turns, repository, pullRequest, tokenVariable, author, setup, borrow,
                    borrowPaths,
                    variables, sandbox, network, timeout, execution);
        }
    }

    /** Returns the task for the files in the caller's folder, or for the repository. Throws Invalid. */
    TaskRequest.Builder task(Caller caller) throws InterruptedException {
        require(!check.isBlank(), "CHECK is empty; name the command that has to pass, such as 'pytest -q'");
        require(prompt == null || !prompt.isBlank(), "--prompt is empty; say what to change, or leave it out");
        require(candidates == null || candidates >= 1 && candidates <= MAX_CANDIDATES,
                "--candidates may be 1 to " + MAX_CANDIDATES);
        require(repository != null || !pullRequest && tokenVariable == null,
                "--pull-request and --token-env need --repo");
        require(parts == null || parts <= 1 || !atOnce, "--parts does not go with --at-once; remove one of them");
        require(author == null || pullRequest, "--author needs --pull-request");
        boolean named = !borrowPaths.isEmpty() || !variables.isEmpty();
        require(!named || repository == null,
                "--borrow-path and --env do not go with --repo; run the command in a clone without --repo, or set the variable in --setup");
        require(!named || !Boolean.FALSE.equals(borrow),
                "--borrow-path and --env do not go with --no-borrow; remove one of them");
        require(repository != null || !caller.home().startsWith(caller.directory()),
                "the models would get all files in " + caller.directory()
                        + "; change to the folder of a project first");
        var request = TaskRequest.ofJob(JobLabel.FIX, prompt == null ? defaultPrompt(caller) : prompt, tokens);
        request.model.maxCost = maxCost;
        request.model.flex = flex ? Boolean.TRUE : null;
        request.defaultCost = DEFAULT_COST;
        request.model.tools = List.of("shell");
        request.model.turns = turns;
        request.vote.check = check;
        request.vote.candidates = candidates;
        request.vote.swarmChoosesCount = true;
        request.vote.inTurn = !atOnce;
        request.vote.noPatchReview = noPatchReview && !atOnce;
        request.vote.repairs = repairs;
        request.vote.parts = parts;
        request.vote.requireProof = requireProof;
        request.vote.protect = protect;
        request.vote.stopIfPassing = prompt == null;
        request.annotations = repository == null
                ? Map.of(TaskFolder.ANNOTATION, caller.directory().toString())
                : Map.of();
        request.setup = setup;
        request.sandbox = sandbox;
        request.network = network;
        request.timeout = timeout;
        request.execution = execution;
        request.inputs.paths = repository == null ? List.of(Path.of(".")) : List.of();
        request.inputs.borrow = borrow;
        request.inputs.borrowPaths = borrowPaths;
        request.inputs.variables = variables;
        request.repositories.urls = repository == null ? List.of() : List.of(repository);
        request.repositories.pullRequest = pullRequest;
        request.repositories.tokenVariable = tokenVariable;
        request.repositories.author = author;
        return request;
    }

    private String defaultPrompt(Caller caller) throws InterruptedException {
        var merge = repository == null ? StoppedMerge.in(caller.directory()).orElse(null) : null;
        return merge != null && merge.hasConflicts(_ -> true) ? MERGE_PROMPT.formatted(merge.name()) : DEFAULT_PROMPT;
    }
}
