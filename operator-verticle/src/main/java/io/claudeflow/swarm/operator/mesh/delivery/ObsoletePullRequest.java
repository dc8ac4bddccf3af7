package io.claudeflow.swarm.operator.mesh.delivery;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import java.util.List;

/**
 * The open pull request of a schedule whose latest run has changed no file. The marks in its description and in the comment are a stored format. The
 * methods block, throw a ForgeException on failure, and can be repeated after a crash.
 */
record ObsoletePullRequest(SwarmTask task, Forge forge, Forge.PullRequest pull, String branch) {
    /** The request that closes the pull request also writes this, so a later run does not take that for a person's rejection. */
    private static final String CLOSED = "<!-- swarm: closed as obsolete -->";
    /** It replaces that mark once a run finds the pull request open again. */
    private static final String REOPENED = "<!-- swarm: reopened -->";
    private static final String COMMENT = "<!-- swarm-obsolete 1 -->\n";

    static boolean wasClosedBySwarm(Forge.PullRequest pull) {
        return pull.description().contains(CLOSED);
    }

    /** The description for a pull request that is open. If a person closes it again, it stays closed. */
    static String ofOpen(String description) {
        return description.replace(CLOSED, REOPENED);
    }

    /** Closes it if its patch is of no more use. A run may also change nothing because its model has given up, so that alone is not enough. */
    Outcome settle() {
        if (wasClosedBySwarm(pull)) {
            forge.describe(pull.number(), ofOpen(pull.description()));
        }
        if (ofOpen(pull.description()).contains(REOPENED)) {
            return staysOpen("a person has reopened it");
        }
        var tip = forge.branches().tip(branch).orElse(null);
        if (tip == null || !forge.branches().isReplaceable(tip)) {
            return staysOpen("a person has changed its branch");
        }
        var base = forge.branches()
                .tip(pull.base())
                .orElseThrow(() -> ForgeException.refused("there is no branch " + pull.base()));
        return switch (forge.branches().tryMerge(tip, base)) {
            case CHANGES_FILES -> staysOpen(pull.base() + " does not have its changes");
            case CHANGES_NOTHING -> close("already has its changes");
            case CONFLICTS -> close("has changed the same lines or files in another way");
        };
    }

    Outcome staysOpen(String reason) {
        return new Outcome.NoChanges("its earlier pull request stays as it is",
                List.of("this run has changed no file, but " + pull.url() + " stays open, because " + reason));
    }

    private Outcome close(String whatBaseHas) {
        var reviews = forge.reviews();
        if (reviews.comments(pull.number())
                .stream()
                .noneMatch(one -> one.own() && one.text().startsWith(COMMENT.strip()))) {
            reviews.comment(pull.number(), COMMENT + "The swarm closes this pull request as obsolete. "
                    + Markdown.inline("`" + pull.base() + "`") + " " + whatBaseHas + ", and the SwarmTask `"
                    + task.getMetadata().getName() + "` has found nothing to change there.\n\n"
                    + "A later run that has changes opens a new pull request. If you reopen this one, the swarm does not close it again.");
        }
        forge.close(pull.number(), pull.description() + "\n\n" + CLOSED);
        var closed = "has closed the obsolete pull request " + pull.url();
        return new Outcome.NoChanges("it " + closed,
                List.of("this run " + closed + ", because " + pull.base() + " " + whatBaseHas));
    }
}
