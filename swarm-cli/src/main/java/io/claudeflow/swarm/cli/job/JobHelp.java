package io.claudeflow.swarm.cli.job;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * Arranges the help of a job. The job shares options with {@code swarm task submit}, but it has other defaults, and it leaves the rarer options out of
 * its help.
 */
final class JobHelp {
    /** @param description null: the help has the description from the option's declaration */
    record Shown(String option, @Nullable String description) {
        Shown(String option) {
            this(option, null);
        }
    }

    static final Shown SWARM = new Shown("--swarm",
            "The local swarm, which starts if needed. Default: local. --data-dir, --kubeconfig, --namespace and --cluster work too.");

    private JobHelp() {}

    /** Returns the command with these options in its help, in their order. Its other options are hidden. */
    static CommandLine of(Object command, List<Shown> shown) {
        var line = new CommandLine(command);
        var spec = line.getCommandSpec();
        for (var option : List.copyOf(spec.options())) {
            spec.remove(option).addOption(option.toBuilder().hidden(true).build());
        }
        for (var one : shown) {
            var option = spec.findOption(one.option());
            var changed = option.toBuilder().hidden(false);
            Optional.ofNullable(one.description()).ifPresent(changed::description);
            spec.remove(option).addOption(changed.build());
        }
        return line;
    }
}
