package io.claudeflow.swarm.operator.mesh.template;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestSpec;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.operator.mesh.delivery.Markdown;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One poll of the issues of one repository. It cancels the runs whose label was removed, starts runs for newly set labels, and updates the comments. The
 * methods block, and throw a ForgeException on failure.
 */
final class IssuePoll {
    private static final int DEFAULT_MAX_OPEN = 10;
    /** The issue's text is limited because it becomes a parameter of the task, and a part of each request to the model. */
    private static final int MAX_ISSUE_BYTES = 96 << 10;

    private final WatchedRepository repository;
    private final Forge forge;
    private final Memory memory;
    private final List<SwarmTask> runs;

    /** What the polls of one repository remember to save requests. */
    static final class Memory {
        /** Maps an issue number to the version of the issue when it last needed no action. */
        private final Map<Long, String> settled = new HashMap<>();
        private boolean hasAccess;
        /** The label that the repository is known to have. */
        private String existingLabel = "";
    }

    IssuePoll(WatchedRepository repository, Memory memory) {
        this.repository = repository;
        this.memory = memory;
        forge = repository.forge;
        runs = new ArrayList<>(repository.runs.stream().filter(run -> !ReviewRun.isOne(run)).toList());
    }

    private static long issueNumber(SwarmTask run) {
        return Optional.ofNullable(run.getSpec().pullRequest()).map(PullRequestSpec::issue).orElse(0L);
    }

    private static String event(SwarmTask run) {
        return Runs.annotation(run, WatchedRepository.EVENT);
    }

    void run() {
        if (!memory.hasAccess) {
            forge.checkAccess(true);
            memory.hasAccess = true;
        }
        repository.report(runs, this::report);
        var issues = forge.issues(repository.label);
        var numbers = issues.stream().map(Forge.Issue::number).collect(Collectors.toSet());
        memory.settled.keySet().retainAll(numbers);
        runs.stream()
                .filter(run -> !numbers.contains(issueNumber(run)))
                .forEach(run -> Runs.cancel(run, repository.client()));
        repository.forEach(issues, issue -> {
            if (!issue.version().equals(memory.settled.get(issue.number())) && handleIssue(issue)) {
                memory.settled.put(issue.number(), issue.version());
            }
        });
        if (memory.existingLabel.equals(repository.label) || !issues.isEmpty() || forge.hasLabel(repository.label)) {
            memory.existingLabel = repository.label;
        } else {
            repository.warnings.add("the repository has no label '" + repository.label
                    + "'; create it, or correct spec.repositories.issueLabel");
        }
    }

    /** A run that a later label event has replaced does not change the comment. */
    private void report(SwarmTask run) {
        var comment = ownComment(issueNumber(run));
        var handled = comment.current().events();
        if (!handled.contains(event(run)) || handled.getLast().equals(event(run))) {
            comment.write(List.of(event(run)), !Runs.phase(run).terminal(), IssueComment.about(run));
        }
    }

    /** Starts, refuses or postpones the run for an issue. Returns whether the issue needs no further action until it changes. */
    private boolean handleIssue(Forge.Issue issue) {
        var labeling = forge.labeling(issue.number(), repository.label, repository.maintainers::include).orElse(null);
        if (labeling == null) {
            return false;
        }
        var event = IssueComment.event(labeling.id());
        runs.stream()
                .filter(run -> issueNumber(run) == issue.number() && !event(run).equals(event))
                .forEach(run -> Runs.cancel(run, repository.client()));
        var name = TemplateRun.name("issue-" + issue.number() + "-" + TemplateRun.shortName(repository.url),
                repository.url + " " + issue.number() + " " + event);
        var existingRun = repository.client()
                .resources(SwarmTask.class)
                .inNamespace(repository.template.getMetadata().getNamespace())
                .withName(name)
                .get();
        if (existingRun != null) {
            return Runs.phase(existingRun).terminal() && WatchedRepository.isReported(existingRun);
        }
        var comment = ownComment(issue.number());
        if (comment.current().events().contains(event)) {
            if (comment.current().working() && comment.current().events().getLast().equals(event)) {
                comment.write(List.of(), false, IssueComment.DELETED + IssueComment.RETRY_HINT);
            }
            return true;
        }
        var text = text(issue);
        var refusal = refusal(issue, labeling, text);
        if (refusal != null) {
            comment.write(List.of(event), false, IssueComment.REFUSED + refusal + ". " + IssueComment.RETRY_HINT);
            return true;
        }
        int maxOpen = Objects.requireNonNullElse(
                Objects.requireNonNull(repository.template.getSpec().pullRequest()).maxOpen(), DEFAULT_MAX_OPEN);
        if (!repository.hasRoomForARun()) {
            return false;
        }
        if (forge.countOpenPullRequests(DeliveryNames.BRANCH_PREFIX)
                + runs.stream().filter(run -> !Runs.phase(run).terminal()).count() >= maxOpen) {
            comment.write(List.of(), false,
                    "This issue waits, because the swarm has reached its limit of open pull requests here, which is "
                            + maxOpen + ". It begins when one of them is merged or closed.");
            return false;
        }
        runs.add(repository.start(newRun(name, issue, event, text)));
        comment.write(List.of(event), true, IssueComment.about(runs.getLast()));
        return false;
    }

    private @Nullable String refusal(Forge.Issue issue, Forge.Labeling labeling, String text) {
        var outsider = repository.maintainers.whyLabelIsRefused(labeling.user());
        if (outsider.isPresent()) {
            return outsider.get();
        }
        if (labeling.editedSince()) {
            return "the issue was edited after the label was set, and the label approves only the text that it had then";
        }
        if (issue.confidential()) {
            return "the issue is confidential, and its text could appear in a pull request that more people can read";
        }
        return text.getBytes(StandardCharsets.UTF_8).length > MAX_ISSUE_BYTES
                ? "the issue has more than " + (MAX_ISSUE_BYTES >> 10) + " KiB of text"
                : null;
    }

    /** Returns the issue's title and text, and the comments of the people who count. */
    private String text(Forge.Issue issue) {
        var text = new StringBuilder(issue.title() + "\n\n" + issue.text());
        for (var comment : forge.comments(issue.number())) {
            if (repository.maintainers.wrote(comment)) {
                text.append("\n\nA comment by ").append(comment.user()).append(":\n").append(comment.text());
            }
        }
        return text.toString().replace("\0", "").strip();
    }

    private TemplateRun newRun(String name, Forge.Issue issue, String event, String text) {
        var run = repository.newRun(name, List.of(event));
        run.spec().withObjectProperty("parameters").put("issue", text);
        var pullRequest = run.spec()
                .withObjectProperty("pullRequest")
                .put("issue", issue.number())
                .put("branch", DeliveryNames.BRANCH_PREFIX + "issue-" + issue.number() + "-" + event);
        var title = Markdown.title(issue.title());
        pullRequest.putIfAbsent("title",
                pullRequest.textNode("Issue " + issue.number() + (title.isEmpty() ? "" : ": " + title)));
        return run;
    }

    private OwnComment ownComment(long issue) {
        return OwnComment.among(forge.comments(issue), (id, text) -> forge.editComment(issue, id, text))
                .stream()
                .findFirst()
                .orElseGet(() -> OwnComment.unwritten(text -> forge.comment(issue, text)));
    }
}
