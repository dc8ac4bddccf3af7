package io.claudeflow.swarm.jobs.history;

import io.claudeflow.swarm.client.caller.Line;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.CheckCount;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.client.task.Interrupted;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.jobs.patch.Distrust;
import io.claudeflow.swarm.jobs.patch.EarlierVerdicts;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * How a job has ended, or how far it is. Pure.
 *
 * @param phase that of its task, or the one that stands for all parts of a table
 * @param verdict a few words, such as "not proven, 1 warning" or "6 documents, 1 failed"
 * @param detail the cause of a failure, why a patch is not proven, or the first warning; empty: there is nothing to add
 * @param interrupted whether it waits for its command to go on
 */
public record JobOutcome(String phase, String verdict, String detail, boolean interrupted) {
    /** The first of these that a part has is the phase of its table. */
    private static final List<String> PRECEDENCE = List.of("Running", "Refused", "Pending", "Suspended", "Cancelled",
            "Failed", "Completed");

    public JobOutcome {
        detail = Line.printable(detail);
    }

    static JobOutcome ofPatch(KubeObject task) {
        var status = TaskStatus.ofResource(task);
        var phase = TaskRow.phaseOf(task);
        var proof = task.json().at("/status/proof");
        var verdict = proof.path("message").asText();
        var words = new ArrayList<String>();
        if (Interrupted.is(task)) {
            return new JobOutcome(phase, "interrupted", "", true);
        }
        if (status.stoppedAsPassing()) {
            return new JobOutcome(phase, "nothing to fix", "", false);
        }
        boolean delivered = task.text("status.pullRequest.state").equals("Delivered");
        if (proof.isObject()) {
            words.add(proof.path("reason").asText().equals("NoChanges")
                    ? "no changes"
                    : Distrust.of(task).exists()
                            ? "distrusted"
                            : proof.path("proven").asBoolean() ? "proven" : "not proven");
        } else if (phase.equals("Completed")) {
            words.add(status.result().hasChanges() ? "a patch, not proven" : "no changes");
        }
        if (delivered) {
            words.add("pull request " + task.number("status.pullRequest.number", 0));
        } else if (phase.equals("Failed") && task.json().path("status").has("pullRequest")) {
            words.add("no pull request");
        } else if (phase.equals("Failed") && !proof.isObject()) {
            words.add(isOverBudget(status) ? "over budget" : "no patch");
        } else if (phase.equals("Cancelled")) {
            words.add("cancelled");
        } else if (!status.hasEnded()) {
            words.add("no verdict yet");
        }
        var warnings = Stream
                .concat(EarlierVerdicts.recorded(task).stream().map(earlier -> "it includes the patch of " + earlier),
                        status.warnings().stream().filter(warning -> !warning.equals(verdict)))
                .toList();
        countWarnings(warnings, words);
        var details = new ArrayList<String>();
        if (!phase.equals("Completed")) {
            details.add(cause(task));
        } else {
            details.add(task.text("status.pullRequest.url"));
            details.add(proof.path("proven").asBoolean() ? "" : verdict.replaceAll("^Not proven: |\\.$", ""));
            warnings.stream().limit(1).forEach(details::add);
        }
        details.removeIf(String::isEmpty);
        return new JobOutcome(phase, String.join(", ", words), String.join("; ", details), false);
    }

    /** @param count how many parts the table has when all are submitted */
    static JobOutcome ofTable(List<KubeObject> parts, int count) {
        var statuses = parts.stream().map(TaskStatus::ofResource).toList();
        boolean ended = statuses.stream().allMatch(TaskStatus::hasEnded);
        boolean overBudget = ended && statuses.stream().anyMatch(JobOutcome::isOverBudget);
        var phase = phaseOfTable(parts, ended && !overBudget && lacksLaterParts(parts.getLast(), count));
        boolean interrupted = parts.stream().anyMatch(Interrupted::is) || ended && phase.equals("Suspended");
        var words = new ArrayList<String>();
        if (interrupted || overBudget || phase.equals("Cancelled")) {
            words.add(interrupted ? "interrupted" : overBudget ? "over budget" : "cancelled");
        }
        if (parts.size() < count) {
            words.add(statuses.stream().filter(TaskStatus::hasEnded).count() + " of " + count + " parts");
        }
        long items = sum(parts, part -> steps(part, 1) == 0 ? 0 : steps(part, 1) + duplicates(part));
        if (items > 0) {
            long done = sum(parts, part -> steps(part, 0));
            words.add((ended ? "" : Phrases.grouped(done) + " of ") + Phrases.grouped(items)
                    + (hasDocuments(parts.getFirst()) ? " document" : " row") + (items == 1 ? "" : "s"));
        }
        count(sum(statuses, JobOutcome::failedItems), " failed", words);
        long marked = sum(statuses, status -> status.items().toCheck())
                + (ended ? sum(parts, JobOutcome::duplicates) : 0);
        var toCheck = CheckCount.of(parts).orElse(new CheckCount(marked, marked));
        count(toCheck.rows(), toCheck.rows() == toCheck.items() ? " to check" : " rows to check", words);
        var others = statuses.stream()
                .flatMap(status -> status.warnings()
                        .stream()
                        .filter(warning -> !warning.equals(status.items().toCheckWarning())))
                .distinct()
                .toList();
        countWarnings(others, words);
        var detail = Stream.concat(
                parts.stream()
                        .filter(part -> List.of("Failed", "Refused", "Pending").contains(TaskRow.phaseOf(part)))
                        .map(JobOutcome::causeWithoutCount),
                others.stream());
        return new JobOutcome(phase, words.isEmpty() ? "no rows yet" : String.join(", ", words),
                interrupted ? "" : detail.findFirst().orElse(""), interrupted);
    }

    /** Only a command submits parts. It may be uploading the next one, or have been killed between two of them. */
    private static String phaseOfTable(List<KubeObject> parts, boolean betweenParts) {
        if (betweenParts) {
            return parts.stream().anyMatch(TablePart::isCancelled)
                    ? "Cancelled"
                    : parts.stream().anyMatch(Interrupted::isAwaited) ? "Running" : "Suspended";
        }
        var phases = parts.stream().map(TaskRow::phaseOf).toList();
        return PRECEDENCE.stream().filter(phases::contains).findFirst().orElse("Pending");
    }

    /** A part whose items have all failed has a fault that stops its table, such as a refused key. */
    private static boolean lacksLaterParts(KubeObject last, int count) {
        return TablePart.of(last).filter(part -> part.number() < count).isPresent()
                && failedItems(TaskStatus.ofResource(last)) < steps(last, 1);
    }

    /** Counts only the items that have made their task fail. A task that went on without its failed items has a warning about them. */
    private static long failedItems(TaskStatus status) {
        return status.items().firstFailure().isEmpty() ? 0 : status.items().failed();
    }

    private static String causeWithoutCount(KubeObject part) {
        var failure = TaskStatus.ofResource(part).items().firstFailure();
        return failure.isEmpty() || part.refusal().isPresent() ? cause(part) : failure;
    }

    static boolean hasDocuments(KubeObject task) {
        return !task.text("spec.each.pattern").isEmpty();
    }

    private static String cause(KubeObject task) {
        return task.text("status.phase").equals("Cancelled") && task.json().at("/spec/cancel").asBoolean()
                ? ""
                : task.refusal().orElse(task.text("status.message"));
    }

    private static boolean isOverBudget(TaskStatus status) {
        return status.phase().equals("Failed")
                && (status.reason().equals(TaskCodes.BUDGET_SPENT) || status.codes().contains(TaskCodes.BUDGET_SPENT));
    }

    /** One of the two numbers in a subtask's "3/10". */
    private static long steps(KubeObject part, int index) {
        var done = part.json().at("/status/subtasks/0/done").asText();
        return done.matches("\\d{1,9}/\\d{1,9}") ? Long.parseLong(done.split("/", 2)[index]) : 0;
    }

    private static long duplicates(KubeObject part) {
        try {
            return Duplicates.of(part).originals().size();
        } catch (SwarmException e) {
            // One edited annotation must not hide the whole list.
            return 0;
        }
    }

    private static <T> long sum(List<T> all, ToLongFunction<T> number) {
        return all.stream().mapToLong(number).sum();
    }

    private static void count(long number, String what, List<String> words) {
        if (number > 0) {
            words.add(Phrases.grouped(number) + what);
        }
    }

    private static void countWarnings(List<String> warnings, List<String> words) {
        count(warnings.size(), warnings.size() == 1 ? " warning" : " warnings", words);
    }
}
