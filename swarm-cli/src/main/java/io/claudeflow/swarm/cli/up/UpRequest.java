package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.local.DataDirectory;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import io.claudeflow.swarm.local.kubelet.Isolation;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Arguments of {@code swarm up}.
 *
 * @param files as given on the command line
 * @param limit how long to wait until everything is ready; null: no limit
 * @param monitoring whether to run a Prometheus
 */
public record UpRequest(List<String> files, DataDirectory data, Isolation isolation, ApiServerKind apiServer,
        @Nullable Duration limit, boolean monitoring) {
    public UpRequest {
        files = List.copyOf(files);
    }

    /** Options with which a separate process runs the same cluster. */
    List<String> options() {
        return List.of("--data-dir", data.path().toString(), "--isolation", word(isolation), "--api-server",
                word(apiServer), "--monitoring=" + monitoring);
    }

    /** The option's value for an enum constant. */
    public static String word(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
