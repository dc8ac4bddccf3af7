package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.Lifetime;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import io.claudeflow.swarm.local.kubelet.Isolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Arguments of {@code swarm up}.
 *
 * @param files as given on the command line
 * @param limit how long to wait until everything is ready; null: no limit
 * @param monitoring whether to run a Prometheus
 * @param idleTimeout how long the swarm runs without work; null unless that is its lifetime
 * @param resume whether it may start with stored schedules or unfinished tasks
 */
public record UpRequest(List<String> files, DataDirectory data, Isolation isolation, ApiServerKind apiServer,
        @Nullable Duration limit, boolean monitoring, Lifetime lifetime, @Nullable Duration idleTimeout,
        boolean resume) {
    public UpRequest {
        files = List.copyOf(files);
    }

    /** For a swarm that resumes its work, and runs until it is stopped. */
    public UpRequest(List<String> files, DataDirectory data, Isolation isolation, ApiServerKind apiServer,
            @Nullable Duration limit, boolean monitoring) {
        this(files, data, isolation, apiServer, limit, monitoring, Lifetime.UNTIL_DOWN, null, true);
    }

    /** Options with which a separate process runs the same cluster. */
    List<String> options() {
        var options = new ArrayList<>(
                List.of("--data-dir", data.path().toString(), "--isolation", word(isolation), "--api-server",
                        word(apiServer), "--monitoring=" + monitoring, "--resume=" + resume,
                        "--lifetime=" + lifetime));
        if (idleTimeout != null) {
            options.add("--idle-timeout=" + Durations.format(idleTimeout));
        }
        return options;
    }

    /** The option's value for an enum constant. */
    public static String word(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
