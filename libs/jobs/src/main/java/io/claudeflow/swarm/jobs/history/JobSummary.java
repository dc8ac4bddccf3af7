package io.claudeflow.swarm.jobs.history;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Line;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.PagedList;
import io.claudeflow.swarm.client.task.JobSource;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskFolder;
import io.claudeflow.swarm.client.task.TokenUsage;
import io.claudeflow.swarm.client.task.UsageCost;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What lists say about a job of {@code swarm fix} or {@code swarm extract}. Each text is one printable line of a bounded length, and may be empty.
 *
 * @param place its folder, repository or documents
 * @param work its check and its prompt, or its fields
 * @param table the id of the table whose part it is, or whose parts it sums up
 * @param isTable whether its result is a table, and not a patch
 * @param ofDocuments whether it makes a table of documents, to which more documents can be added
 */
public record JobSummary(String place, String work, JobOutcome outcome, String cost, String table,
        boolean isTable, boolean ofDocuments) {
    private static final long THOUSAND = 1_000;

    /** @param parts {@linkplain PagedList#outline outlines} of a task, or of the parts of a table in their order. Empty: it is no job */
    static Optional<JobSummary> of(List<KubeObject> parts, boolean wholeTable) {
        var first = parts.getFirst();
        return Jobs.kind(first).map(kind -> {
            boolean fixes = kind.equals(JobLabel.FIX);
            var part = TablePart.of(first);
            var place = fixes ? project(first) : documents(first);
            return new JobSummary(Line.printableEnd(place),
                    Line.printable(part.filter(_ -> !wholeTable).map(one -> "part " + one.place() + ", ").orElse("")
                            + (fixes ? check(first) : question(first))),
                    fixes
                            ? JobOutcome.ofPatch(first)
                            : JobOutcome.ofTable(parts, wholeTable ? part.map(TablePart::count).orElse(1) : 1),
                    cost(parts), part.map(TablePart::table).orElse(""), !fixes,
                    !fixes && JobOutcome.hasDocuments(first));
        });
    }

    private static String project(KubeObject task) {
        var spec = task.json().path("spec");
        var repository = spec.at("/repositories/urls/0").asText(spec.at("/inputs/0/git/url").asText());
        if (!repository.isEmpty()) {
            return repository.replaceFirst("^\\w+://([^/]*@)?", "").replaceFirst("\\.git/?$", "");
        }
        return task.json()
                .at("/metadata/annotations")
                .path(TaskFolder.ANNOTATION)
                .asText(spec.has("continues") ? "a follow-up" : "uploaded files");
    }

    /** The names of documents are all that a job of release 0.5.0 has recorded. */
    private static String documents(KubeObject task) {
        var item = task.text(PagedList.EXCERPT + ".item");
        return JobSource.of(task)
                .orElse(!JobOutcome.hasDocuments(task)
                        ? "an uploaded table"
                        : item.contains("/") ? item.substring(0, item.lastIndexOf('/')) : item);
    }

    private static String check(KubeObject task) {
        var check = task.map("status.corrections")
                .getOrDefault(TaskScripts.CHECK, task.text("spec.consensus.check.task"));
        // Only a job with the default prompt stops if its check passes.
        return task.json().at("/spec/consensus/stopIfPassing").asBoolean()
                ? check
                : (check + " " + prompt(task)).strip();
    }

    private static String question(KubeObject task) {
        var fields = task.texts(PagedList.EXCERPT + ".fields");
        return fields.isEmpty() ? prompt(task) : String.join(", ", fields);
    }

    private static String prompt(KubeObject task) {
        return task.text(PagedList.EXCERPT + ".prompt")
                .strip()
                .lines()
                .findFirst()
                .map(line -> "\"" + line + "\"")
                .orElse("");
    }

    /** Tokens stand in for a cost that is not known. */
    private static String cost(List<KubeObject> parts) {
        var usages = parts.stream().flatMap(part -> TokenUsage.of(part.json().at("/status/usage")).stream()).toList();
        if (usages.stream().allMatch(usage -> usage.calls() == 0)) {
            return "no calls";
        }
        var costs = usages.stream()
                .map(TokenUsage::cost)
                .flatMap(cost -> cost.amount() != null || cost.models().isEmpty()
                        ? Stream.of(cost)
                        : cost.models().stream())
                .toList();
        var priced = costs.stream().filter(cost -> cost.amount() != null).toList();
        if (priced.stream().map(cost -> cost.basis().currency()).distinct().count() == 1) {
            var sum = priced.stream().reduce(UsageCost::plus).flatMap(UsageCost::brief).orElseThrow();
            return priced.size() == costs.size() ? sum : "at least " + sum.replace("about ", "");
        }
        long tokens = usages.stream().mapToLong(usage -> usage.inputTokens() + usage.outputTokens()).sum();
        return (tokens < THOUSAND
                ? String.valueOf(tokens)
                : tokens < THOUSAND * THOUSAND
                        ? Math.round(tokens / 1e3) + "k"
                        : String.format(Locale.ROOT, "%.1fM", tokens / 1e6))
                + " tokens";
    }

    /** Such as "/home/ada/shop: pytest -q". */
    public String subject() {
        return place + (work.isEmpty() ? "" : ": " + work);
    }
}
