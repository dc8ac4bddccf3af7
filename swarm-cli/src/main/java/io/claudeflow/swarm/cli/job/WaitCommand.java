package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The text of a {@code swarm task wait} for an interrupted job. It names every file that it writes, because the task's annotations, which others can
 * edit, must not. Its paths are absolute, so it works in any folder.
 */
record WaitCommand(CommandContext context, String options) {
    WaitCommand(CommandContext context) {
        this(context, "");
    }

    WaitCommand with(String flag, boolean given) {
        return given ? new WaitCommand(context, options + " " + flag) : this;
    }

    WaitCommand with(String option, @Nullable Path file) {
        return with(option, file == null ? null : context.resolve(file).toString());
    }

    WaitCommand with(String option, @Nullable String value) {
        return value == null ? this : with(option + " " + Phrases.quoted(value), true);
    }

    String of(KubeObject task) {
        return context.command() + " task wait " + task.name() + options;
    }
}
