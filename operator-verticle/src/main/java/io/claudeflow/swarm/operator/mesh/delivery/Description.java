package io.claudeflow.swarm.operator.mesh.delivery;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.ProofStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.operator.mesh.feedback.LogQuotes;
import io.claudeflow.swarm.operator.shared.spec.CostBases;
import io.claudeflow.swarm.taskjson.SpecScripts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the swarm says about a task's patch in a pull request: its verdict first, and then the evidence, which is folded. Pure. */
public final class Description {

    /** The annotation of a task that a label has started. */
    private static final String LABEL_EVENT = "swarm.claudeflow.io/label-event";
    private static final String STAYS_OPEN = "The issue stays open after a merge, because ";

    private Description() {}

    /** The swarm's part of a description that has only this task. */
    static String of(SwarmTask task, HivemindReply.Evidence evidence) {
        var quotes = new LogQuotes(task);
        var parts = new ArrayList<>(List.of(verdict(task, quotes)));
        boolean followsUp = task.getSpec().continues() != null || Deliveries.wanted(task).number() != null;
        Optional.ofNullable(Deliveries.wanted(task).issue()).ifPresent(issue -> {
            parts.add((closes(task, issue) ? "Closes #" : "Refs #") + issue);
            doubt(task).filter(_ -> !followsUp).ifPresent(why -> parts.add(STAYS_OPEN + "the patch " + why + "."));
        });
        var check = check(task);
        if (check != null) {
            fold(parts, "The check with the patch's tests, and without its fix", evidence.proofOutput());
            fold(parts, "The check passes with the patch", "$ " + check.strip() + "\n" + evidence.checkOutput());
            fold(parts, "The check before the patch", evidence.baseline());
        }
        var decision = task.getStatus().decision();
        var winner = decision == null ? null : decision.winner();
        parts.add("The SwarmTask `" + task.getMetadata().getName()
                + "` has made this patch" + withModel(task, evidence) + ". No person has reviewed it yet."
                + (winner == null || evidence.reason().isEmpty()
                        ? ""
                        : " " + Markdown.inline((evidence.merged() ? StepKey.labelOfMerge(winner) : winner)
                                + " has won, because " + quotes.removedFrom(evidence.reason())) + "."));
        var usage = task.getStatus().usage();
        var spent = usage == null
                ? DescriptionSections.Spent.NOTHING
                : new DescriptionSections.Spent(Objects.requireNonNullElse(usage.calls(), 0L),
                        Objects.requireNonNullElse(usage.inputTokens(), 0L),
                        Objects.requireNonNullElse(usage.outputTokens(), 0L),
                        usage.cost() == null ? null : BigDecimal.valueOf(usage.cost()),
                        CostBases.of(usage.costBasis()));
        return new DescriptionSections(List.of(new DescriptionSections.Section(id(task), followsUp, spent,
                String.join("\n\n", parts)))).stored();
    }

    /** A task that names no models has had the swarm's, which its usage names. */
    private static String withModel(SwarmTask task, HivemindReply.Evidence evidence) {
        var usage = task.getStatus().usage();
        var model = evidence.model().isEmpty() && usage != null && usage.models().size() == 1
                ? Objects.toString(usage.models().getFirst().model(), "")
                : evidence.model();
        return model.isEmpty() ? "" : " with the model " + Markdown.inline(model);
    }

    /** The paragraphs from which a reviewer decides: whether the patch is proven, the changed expectations, the warnings, and the summary. */
    public static String verdict(SwarmTask task) {
        return verdict(task, new LogQuotes(task));
    }

    private static String verdict(SwarmTask task, LogQuotes quotes) {
        var status = task.getStatus();
        var message = Optional.ofNullable(status.proof())
                .map(ProofStatus::message)
                .orElse(check(task) == null
                        ? "Not proven: the task has no check, so nothing has tested the patch."
                        : "Not proven: the check passes with the patch, but the swarm has not tried whether it fails without the fix.");
        int colon = message.indexOf(':') + 1;
        var parts = new ArrayList<>(List.of("**" + Markdown.inline(message.substring(0, colon)) + "** "
                + Markdown.inline(quotes.removedFrom(message.substring(colon)))));
        Optional.ofNullable(status.proof())
                .map(ProofStatus::expectations)
                .ifPresent(lines -> parts
                        .add("**It changes these lines of existing tests:**\n\n" + Markdown.block(lines)));
        var warnings = status.warnings()
                .stream()
                .filter(warning -> !warning.equals(message))
                .map(quotes::removedFrom)
                .map(Markdown::inline)
                .toList();
        if (!warnings.isEmpty()) {
            parts.add(warnings.size() == 1
                    ? DescriptionSections.WARNING + ":** " + warnings.getFirst()
                    : DescriptionSections.WARNING + "s:**\n- " + String.join("\n- ", warnings));
        }
        var result = quotes.result();
        if (!result.isBlank() && isPrompt(task)) {
            parts.add("**The model's summary:**\n" + Markdown.quote(result));
        } else {
            fold(parts, "The result of the script", result);
        }
        return String.join("\n\n", parts);
    }

    /** The subject, and the model's summary. */
    static String commitMessage(String title, SwarmTask task) {
        var summary = isPrompt(task) ? Markdown.ofCommit(new LogQuotes(task).result()) : "";
        return title + (summary.isEmpty() ? "" : "\n\n" + summary) + "\n";
    }

    /** A person who names an issue wants it closed, unless the patch is in doubt. For a labelled issue, only a test of the patch justifies that. */
    private static boolean closes(SwarmTask task, long issue) {
        boolean labelled = task.getMetadata().getAnnotations().containsKey(LABEL_EVENT)
                || task.getSpec().continues() != null
                        && Deliveries.branch(task).startsWith(DeliveryNames.BRANCH_PREFIX + "issue-" + issue + "-");
        var proof = task.getStatus().proof();
        return doubt(task).isEmpty()
                && (!labelled || proof != null && Proof.TESTS_FAIL_WITHOUT_FIX.equals(proof.reason()));
    }

    /** Why a person has to decide whether the patch settles an issue. It continues the words "the patch". */
    private static Optional<String> doubt(SwarmTask task) {
        var proof = task.getStatus().proof();
        if (proof == null) {
            return Optional.empty();
        }
        var reason = Objects.toString(proof.reason(), "");
        if (Proof.OBJECTED.equals(proof.review())) {
            return Optional.of("has an objection from its review");
        } else if (Proof.WEAKENING.contains(reason) || reason.equals(Proof.AS_REQUESTED)) {
            return Optional.of("weakens the check");
        } else if (reason.equals(Proof.DROPS_CODE)) {
            return Optional.of("drops code");
        } else if (reason.equals(Proof.CORRECTS_TESTS)) {
            return Optional.of("changes what existing tests expect");
        }
        return Optional.of("is not reviewed").filter(_ -> Proof.UNANSWERED.equals(proof.review()));
    }

    private static boolean isPrompt(SwarmTask task) {
        return task.getSpec().executor() == SwarmTaskSpec.Executor.LLM;
    }

    private static @Nullable String check(SwarmTask task) {
        return SpecScripts.of(SpecScripts.corrected(task.getSpec(), task.getStatus().corrections()))
                .get(TaskScripts.CHECK);
    }

    private static void fold(List<String> parts, String heading, String text) {
        if (!text.isBlank()) {
            parts.add("<details><summary>" + heading + "</summary>\n\n" + Markdown.block(text) + "\n\n</details>");
        }
    }

    /** The time tells the work of a retry from that before it. */
    private static String id(SwarmTask task) {
        return task.ledgerUid() + "-" + Deliveries.committedAt(task).toEpochMilli();
    }

    /** Whether the description has a part of the swarm. */
    static boolean isIn(String description) {
        return !DescriptionSections.in(description).sections().isEmpty();
    }

    /** Whether the task's present work has written to the description. */
    static boolean isOf(SwarmTask task, String description) {
        return DescriptionSections.in(description)
                .sections()
                .stream()
                .anyMatch(section -> section.id().equals(id(task)));
    }

    /**
     * Puts a task's part into a description, and keeps what people have written around the swarm's part. A follow-up adds a section, and any other
     * task replaces all of them, as it replaces their commits. After a follow-up that is in doubt, the pull request no longer closes its issue.
     *
     * @param own the result of {@link #of}
     */
    static String merged(SwarmTask task, String present, String own) {
        var earlier = DescriptionSections.in(present);
        return doubt(task).map(why -> earlier.withoutClosing(STAYS_OPEN + "the patch of a follow-up " + why + "."))
                .orElse(earlier)
                .with(DescriptionSections.in(own).sections().getFirst())
                .into(present);
    }
}
