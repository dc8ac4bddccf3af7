package io.claudeflow.swarm.operator.mesh.template;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestSpec;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries;
import io.claudeflow.swarm.operator.mesh.delivery.DeliveryRules;
import io.claudeflow.swarm.operator.mesh.delivery.Markdown;
import io.claudeflow.swarm.operator.shared.adapter.kube.TaskOutlines;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One poll of the issues of one repository. It cancels the runs whose label was removed, starts runs for newly set labels, and updates the comments. A
 * run is created before its label event is recorded in the comment, and is kept until its end is recorded there, so each step can be repeated after a
 * crash. The methods block, and throw a ForgeException on failure.
 */
final class IssuePoll {
    /** The annotation with the label event that started a run. */
    static final String EVENT = "swarm.claudeflow.io/label-event";
    /** The annotation with what the issue's comment last reported about a run: that it is working, or its final phase and its rerun number. */
    static final String REPORTED = "swarm.claudeflow.io/reported";

    private static final int DEFAULT_MAX_OPEN = 10;
    /** The issue's text is limited because it becomes a parameter of the task, and a part of each request to the model. */
    private static final int MAX_ISSUE_BYTES = 96 << 10;

    private final IssueRuns.Parts parts;
    private final SwarmTask template;
    private final String url;
    private final String label;
    private final List<String> maintainers;
    private final Forge forge;
    private final Map<Long, String> settled;
    private final List<SwarmTask> runs;
    private final AtomicInteger free;

    /**
     * @param settled maps an issue number to the version of the issue when it last needed no action. This saves requests, and the poll updates the map
     * @param runs the runs of this repository
     * @param free how many more runs may begin, in all repositories together. The poll updates it
     */
    IssuePoll(IssueRuns.Parts parts, SwarmTask template, String url, Map<Long, String> settled, List<SwarmTask> runs,
            AtomicInteger free) {
        this.parts = parts;
        this.template = template;
        this.url = url;
        this.settled = settled;
        this.runs = new ArrayList<>(runs);
        this.free = free;
        var repositories = Objects.requireNonNull(template.getSpec().repositories());
        label = Objects.requireNonNull(repositories.issueLabel());
        maintainers = repositories.maintainers();
        forge = parts.access().open(template, url);
    }

    static boolean isReported(SwarmTask run) {
        return Runs.annotation(run, REPORTED).equals(stateToReport(run));
    }

    private static String stateToReport(SwarmTask run) {
        return Runs.phase(run).terminal() ? Runs.phase(run).word() + " " + run.getStatus().rerun() : "Working";
    }

    private static long issueNumber(SwarmTask run) {
        return Optional.ofNullable(run.getSpec().pullRequest()).map(PullRequestSpec::issue).orElse(0L);
    }

    void run(boolean firstPoll, Instant due) {
        if (firstPoll) {
            forge.checkAccess(true);
        }
        report();
        var issues = forge.issues(label);
        var numbers = issues.stream().map(Forge.Issue::number).collect(Collectors.toSet());
        settled.keySet().retainAll(numbers);
        runs.stream().filter(run -> !numbers.contains(issueNumber(run))).forEach(run -> Runs.cancel(run, client()));
        for (var issue : issues) {
            if (!issue.version().equals(settled.get(issue.number())) && handleIssue(issue, due)) {
                settled.put(issue.number(), issue.version());
            }
        }
    }

    /** Updates the comments of the runs whose state has changed. A run that a later label event has replaced does not change the comment. */
    void report() {
        for (var run : List.copyOf(runs)) {
            if (!isReported(run)) {
                var comment = new OwnComment(issueNumber(run));
                var event = Runs.annotation(run, EVENT);
                if (!comment.current.events().contains(event) || comment.current.events().getLast().equals(event)) {
                    // Cached tasks have no results, so the whole task is read from the API server.
                    comment.write(event, !Runs.phase(run).terminal(),
                            IssueComment.about(TaskOutlines.whole(run, client()).orElse(run)));
                }
                Runs.patch(run, Map.of("metadata", Map.of("annotations", Map.of(REPORTED, stateToReport(run)))),
                        client());
            }
        }
    }

    /** Starts, refuses or postpones the run for an issue. Returns whether the issue needs no further action until it changes. */
    private boolean handleIssue(Forge.Issue issue, Instant due) {
        var labeling = forge.labeling(issue.number(), label).orElse(null);
        if (labeling == null) {
            return false;
        }
        var event = IssueComment.event(labeling);
        runs.stream()
                .filter(run -> issueNumber(run) == issue.number() && !Runs.annotation(run, EVENT).equals(event))
                .forEach(run -> Runs.cancel(run, client()));
        var name = TemplateRun.name("issue-" + issue.number() + "-" + TemplateRun.shortName(url),
                url + " " + issue.number() + " " + event);
        var existingRun = client().resources(SwarmTask.class)
                .inNamespace(template.getMetadata().getNamespace())
                .withName(name)
                .get();
        if (existingRun != null) {
            return Runs.phase(existingRun).terminal() && isReported(existingRun);
        }
        var comment = new OwnComment(issue.number());
        if (comment.current.events().contains(event)) {
            if (comment.current.working() && comment.current.events().getLast().equals(event)) {
                comment.write(event, false,
                        "The swarm has stopped, because its task was deleted. " + IssueComment.RETRY_HINT);
            }
            return true;
        }
        var text = text(issue);
        var refusal = refusal(issue, labeling, text);
        if (refusal != null) {
            comment.write(event, false, "The swarm has not begun, because " + refusal + ". " + IssueComment.RETRY_HINT);
            return true;
        }
        int maxOpen = Objects.requireNonNullElse(Objects.requireNonNull(template.getSpec().pullRequest()).maxOpen(),
                DEFAULT_MAX_OPEN);
        if (free.get() <= 0) {
            return false;
        }
        if (forge.countOpenPullRequests(Deliveries.BRANCH_PREFIX)
                + runs.stream().filter(run -> !Runs.phase(run).terminal()).count() >= maxOpen) {
            comment.write("", false,
                    "This issue waits, because the swarm has reached its limit of open pull requests here, which is "
                            + maxOpen + ". It begins when one of them is merged or closed.");
            return false;
        }
        var run = create(name, issue, event, text, due);
        comment.write(event, true, IssueComment.about(run));
        return false;
    }

    /** Whether that user's labels start runs, and whether their comments reach the model. */
    private boolean counts(String user) {
        return maintainers.isEmpty() ? forge.mayWrite(user) : maintainers.stream().anyMatch(user::equalsIgnoreCase);
    }

    /** Present if labels and comments of people who may push could be ignored. */
    Optional<String> warning() {
        return (maintainers.isEmpty() ? forge.whyWritersAreUnknown() : Optional.<String>empty())
                .map(reason -> reason
                        + "; name the people whose labels and comments count in spec.repositories.maintainers");
    }

    private @Nullable String refusal(Forge.Issue issue, Forge.Labeling labeling, String text) {
        if (!counts(labeling.user())) {
            if (!maintainers.isEmpty()) {
                return "the label was set by somebody who is not among the maintainers that the swarm's task names";
            }
            return warning().isPresent()
                    ? "this server does not say whether the person who set the label may push; name that person in spec.repositories.maintainers of the swarm's task"
                    : "the label was set by somebody who may not write to this repository";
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
        var countsByUser = new HashMap<String, Boolean>();
        for (var comment : forge.comments(issue.number())) {
            if (IssueComment.parse(comment.text()).isEmpty()
                    && countsByUser.computeIfAbsent(comment.user(), this::counts)) {
                text.append("\n\nA comment by ").append(comment.user()).append(":\n").append(comment.text());
            }
        }
        return text.toString().replace("\0", "").strip();
    }

    private SwarmTask create(String name, Forge.Issue issue, String event, String text, Instant due) {
        var run = new TemplateRun(template, parts.cluster(), name).on(url)
                .annotate(EVENT, event)
                .annotate(TemplateRun.DUE, due.toString());
        run.spec().withObjectProperty("parameters").put("issue", text);
        var pullRequest = run.spec()
                .withObjectProperty("pullRequest")
                .put("issue", issue.number())
                .put("branch", Deliveries.BRANCH_PREFIX + "issue-" + issue.number() + "-" + event);
        var title = Markdown.title(issue.title());
        pullRequest.putIfAbsent("title",
                pullRequest.textNode("Issue " + issue.number() + (title.isEmpty() ? "" : ": " + title)));
        if (DeliveryRules.sharesToken(template.getSpec())) {
            run.spec().put("sandbox", true);
        }
        run.create(client(), parts.events());
        free.decrementAndGet();
        runs.add(run.build());
        return runs.getLast();
    }

    private KubernetesClient client() {
        return parts.access().client();
    }

    /** The swarm's comment on one issue. Comments by other users are ignored, even if they have the same format. */
    private final class OwnComment {
        private final long issue;
        private final Forge.@Nullable Comment stored;
        private final IssueComment current;

        OwnComment(long issue) {
            this.issue = issue;
            stored = forge.comments(issue)
                    .stream()
                    .filter(comment -> comment.own() && IssueComment.parse(comment.text()).isPresent())
                    .findFirst()
                    .orElse(null);
            current = stored == null ? IssueComment.NONE : IssueComment.parse(stored.text()).orElseThrow();
        }

        /** @param event the label event to record as handled; empty if no event has been handled */
        void write(String event, boolean working, String message) {
            var next = current.next(event, working, message);
            if (stored == null) {
                forge.comment(issue, next.stored());
            } else if (!next.stored().equals(current.stored())) {
                forge.editComment(issue, stored.id(), next.stored());
            }
        }
    }
}
