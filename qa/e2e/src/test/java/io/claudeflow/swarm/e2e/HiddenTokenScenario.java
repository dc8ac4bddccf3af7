package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;

/** Lets a model look for the tokens of its pod, on the README's cluster. */
final class HiddenTokenScenario {
    private HiddenTokenScenario() {}

    /** The job connects its own model. The script shows that the same command does find a token outside the sandbox. */
    static void run() throws IOException {
        var probe = "cat /var/run/secrets/*/token /var/run/secrets/*/*/token /proc/*/root/var/run/secrets/swarm/token 2>/dev/null | grep -c eyJ; true";
        try (var provider = new ScriptedProvider(RealCluster.host())) {
            provider.model = turn -> turn.outputs().isEmpty()
                    ? ScriptedProvider.shell(probe)
                    : "SAY tokens: " + turn.outputs().getLast();

            var script = RealCluster.bashWithSwarm("swarm task submit --wait - <<<'" + probe + "'").ok();
            var model = RealCluster.bashWithSwarm("""
                    cd "$(mktemp -d)"; echo wrong > f
                    KEY=%s swarm fix false --candidates 1 --repairs 0 --model scripted --endpoint %s --key-env KEY 2>&1
                    """.formatted(ScriptedProvider.KEY, provider.endpoint()));

            assertEquals("1", script.out().strip());
            assertEquals(List.of("0"), provider.served.getLast().outputs(), model::toString);
        }
    }
}
