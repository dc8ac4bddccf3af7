package io.claudeflow.swarm.operator.mesh.feedback;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What people have to know about the {@link Feedback} that a task has got. The names are stored in an annotation of the task, so they must stay. Pure. */
public enum FeedbackWarning {
    CONFLICT("the branch conflicts with its base, and the swarm does not resolve conflicts"),
    DESCRIPTION_OF_OUTSIDER(
            "the model did not get the title and the description, because their author is not among the people who count"),
    DESCRIPTION_EDITED(
            "the model did not get the title and the description, because they may have been edited after the label or the review"),
    DESCRIPTION_CUT("the description is too long, so the model got only its beginning"),
    COMMENTS_CUT(
            "the reviews and comments are too long, so the model got only a part of them; resolve the threads that are done"),
    CHECKS_CUT("the list of failed checks is too long, so the model got only its beginning"),
    DIFF_CUT("the diff is too long, so the model got only a part of it, and had to read the rest in the files"),
    CHECKS_UNREADABLE(
            "the model may not have got all failed checks, because the token may not read commit statuses and checks, or because the commit has more than 50 pipelines; give the token these rights, or describe the failure in a comment"),
    UNREADABLE(
            "the model did not get the pull request's feedback, because the server has refused to send it; check that the token may read pull requests and their comments"),
    AUTHOR_UNKNOWN(
            "the model did not get some reviews or comments, because the server does not say whether their authors may push; name these people in spec.repositories.maintainers of a task that watches the repository, or repeat their words in a follow-up"),
    LOGS_OFF(
            "the log of a failed job was not read, so the model did not see why it has failed; set spec.repositories.logs to true if logs may go to the model's provider, or describe the failure in a comment"),
    LOG_ELSEWHERE(
            "the log of a failed check was not read, because the git server shows no job for it; describe the failure in a comment. The check may belong to another system of CI. Gitea 1.25 shows jobs only to a user who owns the repository"),
    LOG_GONE(
            "the log of a failed job was not read, because it has expired, was erased or is empty; run the job again"),
    LOG_FORBIDDEN(
            "the log of a failed job was not read, because the token may not read it; give it the right to read Actions, or the logs of jobs on GitLab"),
    LOG_UNAVAILABLE(
            "the log of a failed job was not read, because its download has failed or was too slow; check that the mesh operator can reach the server's storage for logs, or describe the failure in a comment"),
    LOGS_TOO_MANY("the logs of some failed jobs were not read, because more than six have failed"),
    LOG_CUT("the log of a failed job is too long, so the model got only its end and the lines before the failure");

    /** It has names instead of texts, because the operator's cache drops long annotations. */
    public static final String ANNOTATION = "swarm.claudeflow.io/feedback-warnings";

    private final String text;

    FeedbackWarning(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }

    /** Whether the model has not seen why a check has failed. */
    public boolean isOfAnUnreadLog() {
        return List.of(LOGS_OFF, LOG_ELSEWHERE, LOG_GONE, LOG_FORBIDDEN, LOG_UNAVAILABLE, LOGS_TOO_MANY).contains(this);
    }

    /** The value for {@link #ANNOTATION}. */
    public static String stored(Collection<FeedbackWarning> warnings) {
        return warnings.stream().sorted().map(Enum::name).collect(Collectors.joining(","));
    }

    /** The warnings that a task was created with. */
    public static List<FeedbackWarning> of(SwarmTask task) {
        var names = List.of(task.getMetadata().getAnnotations().getOrDefault(ANNOTATION, "").split(",", -1));
        return Stream.of(values()).filter(warning -> names.contains(warning.name())).toList();
    }
}
