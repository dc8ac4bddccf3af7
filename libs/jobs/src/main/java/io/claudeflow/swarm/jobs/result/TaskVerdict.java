package io.claudeflow.swarm.jobs.result;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.jobs.patch.Candidate;
import io.claudeflow.swarm.jobs.patch.CandidateProgress;
import io.claudeflow.swarm.jobs.patch.TaskChanges;
import io.claudeflow.swarm.jobs.patch.VerdictLines;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes how a task with candidates has ended.
 *
 * @param selection the options that select the task's swarm, so that a hint can be copied
 */
record TaskVerdict(KubeApi api, String selection) {
    private static final int LISTED_FILES = 10;

    /** Shows the last state of the candidates. Returns who has won and why, the changed files, the cost, and after a failure what to do next. */
    List<String> lines(NamedTask.Lookup task, TaskView ended, CandidateProgress progress)
            throws InterruptedException {
        var lines = new ArrayList<String>();
        try (var ledger = Services.ledger(api, task.get())) {
            var state = ledger.read();
            progress.show(state, true);
            var latest = TaskStatus.ofHttp(state.task());
            var vote = state.task().path("vote");
            var winner = latest.winner().isEmpty() ? ended.status().winner() : latest.winner();
            if (!winner.isEmpty()) {
                lines.addAll(
                        VerdictLines.ofWinner(Candidate.title(winner, state.task()), vote, state.task().path("proof")));
            } else {
                lines.addAll(VerdictLines.lastAnswer(Candidate.all(state), ended.status().message()));
                lines.addAll(VerdictLines.ofUnfinished(vote.path("unfinished")));
            }
            if (!winner.isEmpty() && latest.result().hasChanges()) {
                lines.add(changedFiles(task.get(), winner));
            }
            if (latest.usage() != null) {
                lines.add(latest.usage().line());
            }
            if (winner.isEmpty() && ended.status().phase().equals("Failed")) {
                vote.path("unfinished")
                        .optional("candidate")
                        .ifPresent(best -> lines.add("To get the unfinished patch: swarm task diff " + ended.name()
                                + " --step " + best.asText() + selection));
                lines.add("To see why: swarm task logs " + ended.name() + selection);
                lines.addAll(NextSteps.afterFailedVote(ended.name() + selection, selection, latest.codes(),
                        Candidate.all(state)));
            }
        } catch (SwarmException | IOException e) {
            lines.add("swarm: the details of the candidates cannot be read: " + e.getMessage());
            Stream.of(ended.status().proof())
                    .filter(proof -> !proof.isEmpty() && !lines.contains(proof))
                    .forEach(proof -> lines.add(proof.replaceAll("\\p{Cc}", " ")));
        }
        return lines;
    }

    private String changedFiles(NamedTask task, String winner) throws IOException, InterruptedException {
        try (var memory = Services.memory(api, task.swarm());
                var changes = new TaskChanges(memory)) {
            var paths = changes.read(task, winner).paths();
            if (paths.isEmpty()) {
                return "It keeps the conflicted files as git has left them.";
            }
            return "It has changed " + paths.stream().limit(LISTED_FILES).collect(Collectors.joining(", "))
                    + (paths.size() > LISTED_FILES
                            ? " and " + (paths.size() - LISTED_FILES)
                                    + " more. If tests or a build have written some of these, list them in a .gitignore or .swarmignore"
                            : "");
        }
    }
}
