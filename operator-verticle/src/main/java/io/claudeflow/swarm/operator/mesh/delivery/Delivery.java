package io.claudeflow.swarm.operator.mesh.delivery;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.InputSpec;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.workspace.check.DroppedCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls to the forge that deliver one task. Each call can be repeated after a crash, because it first checks what the server already has. The
 * methods block, and throw a ForgeException on failure.
 */
final class Delivery {
    private static final HivemindReply.Evidence NO_EVIDENCE = new HivemindReply.Evidence("", "", "", "", "", false);

    private final SwarmTask task;
    private final Deliveries.Parts parts;
    private final PullRequestSpec pullRequestSpec;
    private final InputSpec.Git git;
    private final Forge forge;
    private final String branch;

    Delivery(SwarmTask task, Deliveries.Parts parts) {
        this.task = task;
        this.parts = parts;
        pullRequestSpec = Deliveries.wanted(task);
        var problem = DeliveryRules.problemOfPullRequest(task.getSpec());
        if (problem != null) {
            throw ForgeException.refused(problem);
        }
        git = Objects.requireNonNull(task.getSpec().inputs().getFirst().git());
        forge = parts.access().open(task, git.url());
        branch = Deliveries.branch(task);
    }

    /** Checks, before the task's work begins, whether anything would stop the delivery. */
    Deliveries.Outcome check() {
        forge.checkAccess(false);
        var number = pullRequestSpec.number();
        if (number != null) {
            var outcome = new FurtherCommit(task, forge, number, branch).check(git.ref());
            if (outcome instanceof Deliveries.Outcome.Ready) {
                checkRules();
            }
            return outcome;
        }
        var earlier = forge.newestPullRequest(branch).orElse(null);
        var obstacle = obstacle(earlier);
        if (obstacle != null) {
            return obstacle;
        }
        if (earlier == null || earlier.state() != Forge.PullRequest.State.OPEN) {
            checkBase();
        }
        checkRules();
        return (earlier == null || earlier.state() != Forge.PullRequest.State.MERGED)
                && forge.branches().isChangedByPerson(branch)
                        ? changedByPerson(earlier)
                        : new Deliveries.Outcome.Ready();
    }

    /** The model's summary becomes a part of the message, and may repeat what the prompt or a parameter says. */
    private void checkRules() {
        var spec = task.getSpec();
        var messages = new ArrayList<>(List.of(title()));
        if (spec.executor() == SwarmTaskSpec.Executor.LLM) {
            Stream.concat(Stream.ofNullable(spec.task()), spec.parameters().values().stream())
                    .forEach(text -> messages.add(title() + "\n\n" + Markdown.ofCommit(text)));
        }
        new PlannedCommit(branch, Objects.requireNonNullElse(pullRequestSpec.author(), Branches.DEFAULT_AUTHOR),
                messages, this::needsNewerBase).check(forge.rules(branch));
    }

    private boolean needsNewerBase() {
        var branches = forge.branches();
        var tip = replaces() ? branches.tip(branch) : Optional.<String>empty();
        return tip.isPresent() && branches.tip(base())
                .filter(base -> !branches.contains(tip.get(), base) && !branches.contains(base, tip.get()))
                .isPresent();
    }

    /** Gives a follow-up the feedback on its pull request. Returns whether that has changed its spec. */
    boolean addFeedback() {
        return parts.feedback().addTo(task, forge);
    }

    Deliveries.Outcome deliver(Path folder) throws IOException {
        var stored = new StoredChanges(parts.memory(), task);
        var changes = stored.download(folder).orElse(null);
        if (changes == null) {
            return noChanges();
        }
        var distrust = hasConsent() ? Optional.<String>empty() : distrust(changes);
        if (distrust.isPresent()) {
            var name = task.getMetadata().getName() + " -n " + task.getMetadata().getNamespace();
            return new Deliveries.Outcome.Stopped(ConditionCatalog.PATCH_DISTRUSTED,
                    "the swarm distrusts the patch. " + distrust.get() + " To read it: swarm task diff " + name
                            + "; to deliver it all the same: swarm task retry " + name + " --yes");
        }
        var ciFile = Boolean.TRUE.equals(pullRequestSpec.allowCiChanges())
                ? Optional.<String>empty()
                : StoredChanges.first(changes, CiFiles::matches);
        if (ciFile.isPresent()) {
            throw ForgeException.refused("the patch changes " + ciFile.get()
                    + ", which CI would run with the secrets of the repository; read the patch, set spec.pullRequest.allowCiChanges to true, and retry the task");
        }
        var number = pullRequestSpec.number();
        return number == null
                ? deliverOnOwnBranch(stored.baseCommit(), changes)
                : new FurtherCommit(task, forge, number, branch).deliver(
                        commit(stored.baseCommit(), changes, Branches.Placement.ON_TIP, ""),
                        warnings -> Description.of(warned(warnings), evidence()));
    }

    /** The reason why the patch needs the yes of a person. A script does only what its author has written. */
    private Optional<String> distrust(Path archive) throws IOException {
        var spec = task.getSpec();
        var proof = task.getStatus().proof();
        if (proof != null) {
            return Proof.distrusts(proof.reason(), proof.review())
                    ? Optional.of(String.valueOf(proof.message()))
                    : Optional.empty();
        }
        return spec.executor() == SwarmTaskSpec.Executor.LLM && task.getStatus().decision() == null
                ? DroppedCode.withoutReview(StoredChanges.read(archive), Objects.toString(spec.task(), ""),
                        spec.parameters())
                : Optional.empty();
    }

    /** The consent names the time of the work, so it cannot be given in advance, and does not cover the patch of a later retry. */
    private boolean hasConsent() {
        return Objects.equals(task.getMetadata().getAnnotations().get(Proof.CONSENT_ANNOTATION),
                Objects.requireNonNull(task.getStatus().pullRequest()).committedAt());
    }

    /** The run of a schedule stands for the patch of the run before it, which may be obsolete now. */
    private Deliveries.Outcome noChanges() {
        var earlier = isRecurring() && replaces() ? forge.newestPullRequest(branch).orElse(null) : null;
        if (earlier == null || earlier.state() != Forge.PullRequest.State.OPEN) {
            return new Deliveries.Outcome.NoChanges();
        }
        var pullRequest = new ObsoletePullRequest(task, forge, earlier, branch);
        try {
            return earlier.base().equals(base())
                    ? pullRequest.settle()
                    : pullRequest.staysOpen("its base is not the branch that this run has worked on");
        } catch (ForgeException e) {
            if (e.retryAfter().isPresent()) {
                throw e;
            }
            return pullRequest.staysOpen(String.valueOf(e.getMessage()));
        }
    }

    /** Whether the task's commit takes the place of the earlier ones on its branch. */
    private boolean replaces() {
        return pullRequestSpec.number() == null && task.getSpec().continues() == null;
    }

    private Deliveries.Outcome deliverOnOwnBranch(String baseCommit, Path changes) {
        var earlier = forge.newestPullRequest(branch).orElse(null);
        boolean open = earlier != null && earlier.state() == Forge.PullRequest.State.OPEN;
        if (earlier != null && Description.isOf(task, earlier.description())
                && earlier.state() == Forge.PullRequest.State.MERGED) {
            return delivered(earlier, earlier.branchTip(), List.of(), false);
        }
        var obstacle = obstacle(earlier);
        if (obstacle != null) {
            return obstacle;
        }
        var evidence = evidence();
        var placement = replaces() ? Branches.Placement.REPLACE : Branches.Placement.APPEND;
        var replaceable = earlier != null && earlier.state() == Forge.PullRequest.State.MERGED
                ? earlier.branchTip()
                : "";
        return switch (forge.branches().push(commit(baseCommit, changes, placement, replaceable))) {
            case Branches.Pushed.Unchanged _ -> noChanges();
            // The operator may have crashed after it opened the pull request but before it wrote the URL to the status, and a person may have committed
            // to the branch since.
            case Branches.Pushed.ChangedByPerson _ when earlier != null
                    && Description.isOf(task, earlier.description()) ->
                delivered(earlier, earlier.branchTip(), List.of(), false);
            case Branches.Pushed.ChangedByPerson _ -> changedByPerson(earlier);
            case Branches.Pushed.Done(var commit, var ofFiles, var hooks) -> {
                var ofCommit = Stream.concat(ofFiles.stream(), SkippedHooks.warnings(hooks, task).stream()).toList();
                var published = publish(open ? earlier : null, Description.of(warned(ofCommit), evidence));
                var conflicts = conflicts(published.pullRequest(), baseCommit);
                yield delivered(published.pullRequest(), commit,
                        Stream.of(ofCommit, published.warnings(), conflicts.warnings()).flatMap(List::stream).toList(),
                        conflicts.found());
            }
        };
    }

    /** A copy of the task with the warnings about its commit, which its status gets only after the delivery. */
    private SwarmTask warned(List<String> warnings) {
        var copy = new SwarmTask();
        copy.setMetadata(task.getMetadata());
        copy.setSpec(task.getSpec());
        copy.setStatus(task.getStatus()
                .toBuilder()
                .warnings(Stream.concat(task.getStatus().warnings().stream(), warnings.stream()).distinct().toList())
                .build());
        return copy;
    }

    private Branches.Commit commit(String baseCommit, Path changes, Branches.Placement placement,
            String replaceable) {
        return new Branches.Commit(branch, baseCommit, List.of(changes), Description.commitMessage(title(), task),
                Deliveries.committedAt(task),
                Objects.toString(pullRequestSpec.author(), ""), placement, replaceable);
    }

    /** If this task's description is there already, the pull request is opened again, which only sets the labels that a crash has left out. */
    private Forge.Opened publish(Forge.@Nullable PullRequest open, String description) {
        if (open != null && !Description.isOf(task, open.description())) {
            forge.describe(open.number(),
                    Description.merged(task, ObsoletePullRequest.ofOpen(open.description()), description));
            return new Forge.Opened(open, List.of());
        }
        return forge.open(new Forge.Proposal(branch, base(), title(), description,
                !Boolean.FALSE.equals(pullRequestSpec.draft()), pullRequestSpec.labels()));
    }

    /** There can be no conflict while the base branch is at the commit that the task has worked on. */
    private Conflicts conflicts(Forge.PullRequest pullRequest, String baseCommit) {
        return forge.branches().tip(pullRequest.base()).equals(Optional.of(baseCommit))
                ? Conflicts.NONE
                : Conflicts.find(task, forge, pullRequest.number(), pullRequest.base());
    }

    /**
     * Returns the outcome that stops the delivery because of an earlier pull request, or null if the delivery can proceed. Only the next run of a
     * schedule may open another pull request from the same branch.
     */
    private Deliveries.@Nullable Outcome obstacle(Forge.@Nullable PullRequest earlier) {
        if (earlier == null || earlier.state() == Forge.PullRequest.State.OPEN) {
            return null;
        }
        if (earlier.state() == Forge.PullRequest.State.MERGED) {
            return isRecurring()
                    ? null
                    : new Deliveries.Outcome.Stopped(ConditionCatalog.PULL_REQUEST_CLOSED,
                            earlier.url() + " has been merged already; submit a new task for further changes");
        }
        if (isRecurring() && ObsoletePullRequest.wasClosedBySwarm(earlier)) {
            return null;
        }
        // A person's commit stops a schedule, and the advice is to delete the branch. That closes the pull request, but does not reject its patch.
        return isRecurring() && !earlier.branchTip().isEmpty() && !forge.branches().isReplaceable(earlier.branchTip())
                ? null
                : new Deliveries.Outcome.Stopped(ConditionCatalog.PULL_REQUEST_CLOSED, "a person has closed "
                        + earlier.url() + ", and it stays closed; reopen it, or set another spec.pullRequest.branch");
    }

    private boolean isRecurring() {
        return task.getMetadata().getAnnotations().containsKey(DeliveryNames.RECURRING);
    }

    private Deliveries.Outcome changedByPerson(Forge.@Nullable PullRequest earlier) {
        boolean open = earlier != null && earlier.state() == Forge.PullRequest.State.OPEN;
        var advice = isRecurring()
                ? (open ? "merge its pull request or delete" : "delete")
                        + " the branch, and the next run opens a new pull request"
                : "set another spec.pullRequest.branch for a new pull request";
        return new Deliveries.Outcome.Stopped(ConditionCatalog.BRANCH_CHANGED,
                "a person has committed to the branch " + branch
                        + " or has asked for a further commit there, so the swarm leaves it alone; " + advice);
    }

    /**
     * Returns the base branch that the task names, or null for the default branch. The ref of a task that continues another task is ignored, because it
     * is a commit.
     */
    private @Nullable String namedBase() {
        var ref = git.ref() == null || git.ref().equals("HEAD") || task.getSpec().continues() != null
                ? null
                : git.ref().replaceFirst("^refs/heads/", "");
        return pullRequestSpec.base() == null ? ref : pullRequestSpec.base();
    }

    private String base() {
        return Objects.requireNonNullElseGet(namedBase(), forge::defaultBranch);
    }

    private void checkBase() {
        var base = namedBase();
        if (base != null && !forge.branches().exists(base)) {
            throw ForgeException.refused(base + " is not a branch of " + git.url()
                    + "; name the branch to merge into in spec.pullRequest.base");
        }
    }

    private String title() {
        var spec = task.getSpec();
        var prompt = spec.executor() == SwarmTaskSpec.Executor.LLM
                ? Markdown.title(Objects.toString(spec.task(), ""))
                : "";
        return pullRequestSpec.title() != null
                ? pullRequestSpec.title()
                : prompt.isEmpty() ? "Changes of the task " + task.getMetadata().getName() : prompt;
    }

    /** Reads the task's evidence from the ledger. If the delivery is retried much later, the ledger may have dropped the task already. */
    private HivemindReply.Evidence evidence() {
        try {
            return task.getStatus().decision() == null
                    ? NO_EVIDENCE
                    : (HivemindReply.Evidence) parts.hivemind()
                            .ask(new HivemindCommand.ReadEvidence(task.ledgerUid()),
                                    TraceContext.ofUid(task.ledgerUid()));
        } catch (SwarmException e) {
            if (e.code().blame() != ErrorCode.Blame.USER) {
                throw e;
            }
            return new HivemindReply.Evidence("The swarm no longer has the output of the check.", "", "", "", "",
                    false);
        }
    }

    private Deliveries.Outcome delivered(Forge.PullRequest pullRequest, String commit, List<String> warnings,
            boolean conflicts) {
        return new Deliveries.Outcome.Delivered(pullRequest.url(), pullRequest.number(), pullRequest.base(), commit,
                warnings, conflicts);
    }
}
