package io.claudeflow.swarm.jobs.patch;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A folder that git ignores, such as {@code build/}. There, {@code swarm fix} gives its task the whole repository.
 *
 * @param quoted its path from the top, quoted for a shell
 */
public record IgnoredFolder(Path top, String quoted) {
    /** Empty unless git ignores the current folder. */
    public static Optional<IgnoredFolder> of(Caller caller) throws InterruptedException {
        var here = new UserRepository(caller.directory());
        var top = here.topIfIgnored(caller.home());
        return top.isEmpty()
                ? Optional.empty()
                : Optional.of(new IgnoredFolder(top.get(), Phrases.quoted("./" + here.prefix())));
    }

    /** The check for a copy of the whole repository. */
    public String entering(String check) {
        return "mkdir -p " + quoted + " && cd " + quoted + " || exit\n" + check;
    }

    public boolean isEnteredBy(KubeObject task) {
        return task.text("spec.consensus.check.task").startsWith(entering(""));
    }
}
