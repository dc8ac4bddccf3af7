package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.template.RepositoryRuns;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The status of a template with repositories, from the numbers of its runs. Pure. */
final class TemplateStatus {
    private TemplateStatus() {}

    static SwarmTaskStatus of(SwarmTask template, SwarmId swarm, RepositoryRuns.Progress progress, Instant now) {
        var counts = progress.counts();
        int total = number(counts.total());
        int pending = number(counts.pending());
        int cancelled = number(counts.cancelled());
        var message = number(counts.completed()) + " of " + total + " repositories completed"
                + part(counts.failed(), " failed") + part(cancelled, " cancelled")
                + (template.getSpec().pullRequest() == null ? "" : "; pull requests: " + number(counts.pullRequests()));
        var before = template.getStatus();
        var started = before == null || before.startedAt() == null ? TaskStatus.time(now) : before.startedAt();
        var running = TaskStatus
                .held(template, swarm, TaskSpecMapper.suspended(template.getSpec()) ? Phase.SUSPENDED : Phase.RUNNING,
                        ConditionState.yes(ConditionCatalog.ACCEPTED, ConditionCatalog.SUBMITTED,
                                "It creates one task for each repository."),
                        now)
                .toBuilder()
                .message(message)
                .repositories(counts)
                .usage(progress.usage())
                .progress(100 * (total - pending) / total)
                .startedAt(started)
                .build();
        if (pending > 0) {
            return running;
        }
        var phase = TaskSpecMapper.cancelled(template.getSpec())
                ? Phase.CANCELLED
                : number(counts.failed()) > 0 ? Phase.FAILED : cancelled > 0 ? Phase.CANCELLED : Phase.COMPLETED;
        return FinalStatus.ended(template, running, phase, ConditionCatalog.REPOSITORY_FAILED,
                message + (progress.firstFailure().isEmpty() ? "" : "; " + progress.firstFailure()), now);
    }

    private static int number(@Nullable Integer count) {
        return Objects.requireNonNullElse(count, 0);
    }

    private static String part(@Nullable Integer count, String word) {
        return number(count) == 0 ? "" : ", " + count + word;
    }
}
