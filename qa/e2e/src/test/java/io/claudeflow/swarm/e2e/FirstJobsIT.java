package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One short run of the README's two jobs, of the tutorial's prompts and of the Python client. */
@OnSharedSwarm
class FirstJobsIT {
    private static void assumeWorks(LocalSwarm swarm, String command, String needed) {
        boolean works = swarm.bash(command + " && echo works").out().contains("works");
        if (!works) {
            System.out.println("A test of FirstJobsIT is skipped, because it needs " + needed);
        }
        Assumptions.assumeTrue(works, needed);
    }

    private static void assumeSandbox(LocalSwarm swarm) {
        assumeWorks(swarm,
                "type python3 && { type sandbox-exec || bwrap --unshare-pid --ro-bind / / --proc /proc true; }",
                "python3 and a working bubblewrap");
    }

    private static String smallSwarm(ScriptedProvider provider) {
        return "topology: mesh\nreplicas: 1\nhiveMind: {replicas: 1}\nmemory: {replication: 1}\nneural: {enabled: false}\nagentTemplate: {llm: "
                + provider.llm() + "}";
    }

    @Test
    void theReadmesJobsGiveAnAppliedPatchAndATable(LocalSwarm swarm, @TempDir Path home) throws IOException {
        assumeSandbox(swarm);
        try (var reader = new Walkthrough(home); var llm = new LlmSwarm(swarm, "first")) {
            llm.apply(smallSwarm(reader.provider)).ready();
            reader.terminal.ok("export KUBECONFIG='" + swarm.kubeconfig() + "'");
            reader.replace("swarm fix ", "swarm fix -n first ");
            reader.replace("swarm extract ", "swarm extract -n first ");
            // This swarm has no neural service, so only the sum shows that the photo's total is wrong.
            reader.follow("README.md");
            reader.terminal.ok("test -s ~/invoices.xlsx; cd ~/shop; python3 -m unittest").says("Ran 2 tests");
            reader.terminal.ok("cd ~/units; python3 lint.py").says("Findings: 0");
            assertTrue(llm.command("usage --by me")
                    .matches("(?s).*PERSON.*\n" + Pattern.quote(System.getProperty("user.name")) + " .*fix-.*"));
        }
    }

    @Test
    void theTutorialsModelUsesItsShellAndFillsATable(LocalSwarm swarm) throws IOException {
        assumeSandbox(swarm);
        var jobs = ShellBlock.of("docs/guides/tutorial.md")
                .stream()
                .filter(block -> block.text().contains("--prompt"))
                .toList();
        try (var provider = new ScriptedProvider(); var llm = new LlmSwarm(swarm, "tutorial")) {
            provider.model = turn -> turn.prompt().contains("happy")
                    ? "SAY {\"happy\": " + turn.prompt().contains("very well") + "}"
                    : turn.outputs().isEmpty()
                            ? ScriptedProvider.shell(
                                    "python3 -c 'n = 10**6; print(n - 2 - len({m for p in range(2, 1000) for m in range(p * p, n, p)}))'")
                            : "SAY " + turn.outputs().getLast();
            llm.apply(smallSwarm(provider)).ready();
            var answers = jobs.stream()
                    .map(job -> swarm
                            .bash("cd \"$(mktemp -d)\"\n" + job.text().replaceAll("swarm task \\w+", "$0 -n tutorial"))
                            .ok())
                    .toList();
            answers.getFirst().inOrder("78498", "python3 -c");
            assertTrue(jobs.getLast().isAnsweredBy(answers.getLast().out()), answers.getLast()::toString);
        }
    }

    @Test
    void pythonMapsAScript(LocalSwarm swarm) {
        assumeWorks(swarm, "python3 -c 'import httpx, pathspec'",
                "python3 with httpx and pathspec: pip install ./clients/python");
        swarm.bash(
                """
                        exec 3< <(exec "${java[@]}" proxy); trap "kill $!" EXIT
                        read -ru 3 line; eval "$line"
                        PYTHONPATH=clients/python python3 -Bc 'import swarm_client; print(swarm_client.Swarm().map(["a", "b"], script="tr a-z A-Z"))'
                        """)
                .ok()
                .inOrder("['A', 'B']");
    }
}
