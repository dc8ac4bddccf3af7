package io.claudeflow.swarm.e2e;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signals in a real terminal, and the ways to go on after them. The scenarios stop and kill their swarm, so they cannot share one with other tests. */
@Tag("thorough")
class InterruptedJobsIT {
    private static final Path SCRIPT = Path.of("src/test/python/interrupted_jobs.py").toAbsolutePath();

    @TempDir
    Path folder;

    @Test
    void anInterruptedJobStopsSpendingAndGoesOnWithoutPayingAgain() {
        var scenarios = List.of("fix", "extract", "parts", "moments", "judges", "others", "programs", "killed",
                "stops");
        var words = new ArrayList<>(List.of("python3", SCRIPT.toString()));
        words.addAll(scenarios);
        words.add("--");
        words.addAll(Launch.swarm());

        new Command(words, Map.of(), folder).run(Duration.ofMinutes(15), "")
                .ok()
                .inOrder(scenarios.stream().map(name -> name + " works").toArray(String[]::new));
    }
}
