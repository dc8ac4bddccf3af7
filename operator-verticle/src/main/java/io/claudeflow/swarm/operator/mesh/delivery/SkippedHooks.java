package io.claudeflow.swarm.operator.mesh.delivery;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.taskjson.SpecScripts;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells people that the hooks of their project have not seen a commit of the swarm. Pure. */
final class SkippedHooks {
    private static final int MAX_NAMED = 5;

    private SkippedHooks() {}

    /** One warning, or none if the task's check runs all these hooks. */
    static List<String> warnings(List<Branches.Hooks> hooks, SwarmTask task) {
        var check = SpecScripts.of(SpecScripts.corrected(task.getSpec(), task.getStatus().corrections()))
                .getOrDefault(TaskScripts.CHECK, "");
        var skipped = hooks.stream().filter(one -> !isRun(one, check)).limit(MAX_NAMED).toList();
        if (skipped.isEmpty()) {
            return List.of();
        }
        var files = skipped.stream().map(one -> "`" + one.file() + "`").distinct();
        var commands = skipped.stream()
                .map(one -> one.command().isEmpty()
                        ? "the commands of the hooks in `" + one.file() + "`"
                        : "`git add -A && " + one.command() + "`")
                .distinct();
        return List.of("the project's git hooks in " + files.collect(Collectors.joining(" and "))
                + " did not run for this commit; to make them part of the check, add "
                + commands.collect(Collectors.joining(" and "))
                + " to it, and install their programs in the set-up script");
    }

    /** The program prek reads the configuration of pre-commit too. The word pre-commit may also be the name of a hook or of its script. */
    private static boolean isRun(Branches.Hooks hooks, String check) {
        var name = hooks.name().equals("pre-commit") ? "(pre[-_]commit|prek) +run" : Pattern.quote(hooks.name());
        return Pattern.compile("(?<![\\w-])" + name + "(?![\\w-])").matcher(check).find();
    }
}
