package io.claudeflow.swarm.jobs.patch;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.workspace.input.StoppedMerge;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A folder from which {@code swarm fix} gives its task the whole repository, so that the check has to enter the folder. Either git ignores the folder,
 * as it does {@code build/}, or a merge has stopped with conflicts outside the folder.
 *
 * @param quoted its path from the top, quoted for a shell
 * @param reason a clause that says why the folder is not enough
 */
public record EnteredFolder(Path top, String quoted, String reason) {
    /** Empty if the current folder is all that a task needs. */
    public static Optional<EnteredFolder> of(Caller caller) throws InterruptedException {
        var here = new UserRepository(caller.directory());
        var top = here.topIfIgnored(caller.home());
        var reason = "git ignores this folder";
        var merge = top.isEmpty() ? StoppedMerge.in(caller.directory()).orElse(null) : null;
        if (merge != null && merge.reachesOutside()) {
            top = here.top().filter(found -> !caller.home().startsWith(found));
            reason = "there are conflicts outside this folder";
        }
        return top.isEmpty()
                ? Optional.empty()
                : Optional.of(new EnteredFolder(top.get(), Phrases.quoted("./" + here.prefix()), reason));
    }

    /** The check for a copy of the whole repository. */
    public String entering(String check) {
        return "mkdir -p " + quoted + " && cd " + quoted + " || exit\n" + check;
    }

    public boolean isEnteredBy(KubeObject task) {
        return task.text("spec.consensus.check.task").startsWith(entering(""));
    }
}
