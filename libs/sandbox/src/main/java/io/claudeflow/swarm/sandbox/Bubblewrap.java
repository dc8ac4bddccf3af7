package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.sandbox.MountPlan.Mount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Isolation by bubblewrap, which stays as the parent process of the command. This has two consequences. It has to ignore SIGTERM, because
 * otherwise the process group would lose its leader before the script has cleaned up; the script itself gets the signal's default action
 * back. And it runs without --die-with-parent, because its parent is the thread that started it, which may end long before the step.
 *
 * @param root keeps the privileges of root, which bubblewrap drops by default
 */
record Bubblewrap(Volumes volumes, Path bwrap, Path bash, Path env, boolean root) implements Isolation {
    @Override
    public List<String> wrap(List<String> command, Path work, Path folder) {

        var all = new ArrayList<String>();
        for (var mount : MountPlan.of(volumes, new HostFiles()).mounts()) {
            all.addAll(switch (mount) {
                case Mount.Folder(var path) -> List.of("--dir", path.toString());
                case Mount.Link(var path, var target) -> List.of("--symlink", target.toString(), path.toString());
                // "try", because an entry may have been deleted since it was listed.
                case Mount.Bind(var from, var path, _) ->
                    List.of("--dev-bind-try", from.toString(), path.toString());
            });
        }
        if (root) {
            all.addAll(List.of("--cap-add", "ALL"));
        }
        return run(List.of(bwrap.toString()), all, command, work);
    }

    /** @param launcher the words up to the options, which begin with a program */
    List<String> run(List<String> launcher, List<String> options, List<String> command, Path work) {
        var all = new ArrayList<String>(List.of(bash.toString(), "-p", "-c", "trap '' TERM; exec \"$@\"", "bash"));
        all.addAll(launcher);
        all.addAll(options);
        all.addAll(List.of("--chdir", work.toString(), "--", env.toString(), "--default-signal=TERM"));
        all.addAll(command);
        return all;
    }
}
