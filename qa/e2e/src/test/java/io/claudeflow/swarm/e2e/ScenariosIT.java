package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.call;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** The four scenarios of examples/, each by its one command. Their results are checked without trusting the model. */
@Tag("thorough")
@OnSharedSwarm
class ScenariosIT {
    private final ScriptedProvider provider = new ScriptedProvider();
    private final LocalSwarm swarm;

    ScenariosIT(LocalSwarm swarm) throws IOException {
        this.swarm = swarm;
    }

    @AfterEach
    void end() {
        provider.close();
        swarm.kubectl("delete", "namespaces", "-l", "swarm.claudeflow.io/example", "--wait=false").ok();
    }

    private String run(String scenario, String variables) {
        var out = swarm.bash("export LLM=\"%s\" LLM_KEY=%s %s\n. examples/%s/run".formatted(provider.llm(),
                ScriptedProvider.KEY, variables, scenario)).ok().out();
        System.out.println(out);
        return out;
    }

    @Test
    void eachAnalystSharesAFindingAndTheyAgree() {
        provider.model = turn -> {
            var outputs = turn.outputs();
            if (turn.prompt().contains("verdict")) {
                return outputs.isEmpty()
                        ? call("recall_findings", Map.of("query", "cache latency"))
                        : "SAY {\"verdict\": \"" + (outputs.getLast().split("fell", -1).length > outputs.getLast()
                                .split("rose", -1).length ? "yes" : "no") + "\"}";
            }
            var role = turn.request().toString().replaceFirst("(?s).*?Your role is (\\w+).*", "$1");
            var paper = turn.prompt().replaceFirst("(?s).*\n" + role + ": (\\S+).*", "$1");
            return switch (outputs.size()) {
                case 0 -> call("read_file", Map.of("path", paper));
                case 1 -> call("share_finding", Map.of("text", paper + ": " + outputs.getFirst().strip()));
                default -> "SAY Shared.";
            };
        };
        assertTrue(run("paper-analyzer", "").contains("{\"verdict\":\"yes\"}"));
        var findings = swarm.bash("swarm knowledge search -n paper-analyzer").ok().out();
        Stream.of("methodologist", "statistician", "skeptic")
                .forEach(analyst -> assertEquals(1, findings.lines().filter(line -> line.contains(analyst)).count(),
                        findings));
    }

    @Test
    void aPlantedDefectIsReportedWithFileAndLine(@TempDir Path folder) throws IOException {
        swarm.bash("""
                cd %s
                for name in a b c d e f; do
                  git init -q $name && mkdir $name/src
                  echo 'class Roles {}' > $name/src/Roles.java
                  [ $name != c ] || echo 'if (role =''= "admin") {}' >> $name/src/Roles.java
                  git -C $name add . && git -C $name -c user.name=test -c user.email=test@example.com commit -qm first
                done""".formatted(folder)).ok();
        provider.model = _ -> "SAY All is well.";
        var defect = "src/Roles.java:2: compares a String with == or !=";

        try (var server = new GitServer(InetAddress.getLoopbackAddress(), folder)) {
            var report = run("code-analyzer",
                    "GIT_TOKEN=%s REPOSITORIES=\"$(echo %s/{a..f})\"".formatted(GitServer.TOKEN, server.url()));

            assertEquals(List.of(defect), report.lines().filter(line -> line.matches("\\S+\\.java:\\d+: .*")).toList());
            assertTrue(report.contains("== " + server.url() + "/c\n" + defect), report);
            assertEquals(5, report.lines().filter("No defects were found."::equals).count(), report);
        }
        assertTrue(provider.served.stream().anyMatch(turn -> turn.prompt().contains(defect)));
        var events = swarm.kubectl("get", "events", "-n", "code-analyzer").ok().out();
        assertTrue(
                events.lines().anyMatch(line -> line.contains("Autoscaled") && line.contains("repositories_pending")),
                events);
    }

    @Test
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_LLM_CLIENTS", matches = ".+")
    void theServedModelBeatsTheFirstTrialOnHeldOutData() {
        var out = run("ml-trainer", "PYTHON=$SWARM_TEST_LLM_CLIENTS/current/bin/python");
        var scores = Pattern.compile("first trial: ([\\d.]+).*served model: ([\\d.]+)", Pattern.DOTALL)
                .matcher(out)
                .results()
                .findFirst()
                .orElseThrow();
        assertTrue(Double.parseDouble(scores.group(2)) > Math.max(0.9, Double.parseDouble(scores.group(1))), out);
        assertEquals(2, swarm.object("swarmtask", "search", "ml-trainer").at("/status/subtasks/1/agents").size());
    }

    @Test
    void filesChangeOnlyAfterTheApproval(@TempDir Path folder) throws Exception {
        var file = Files.writeString(folder.resolve("service.conf"), "replicas = 1\nlog_level = info\n");
        provider.model = turn -> turn.prompt().contains("printf")
                ? turn.outputs().isEmpty()
                        ? call("shell",
                                Map.of("command",
                                        turn.prompt()
                                                .lines()
                                                .filter(line -> line.startsWith("printf"))
                                                .findFirst()
                                                .orElseThrow()))
                        : "SAY Applied."
                : "SAY replicas = 3\nlog_level = warn";
        var running = CompletableFuture.supplyAsync(() -> run("infra-automation", "TARGET=" + folder),
                Thread::startVirtualThread);
        Awaitility.await()
                .until(() -> running.isDone() || swarm.kubectl("get", "swarmtasks", "-n", "infra-automation")
                        .out()
                        .contains("swarm task approve"));
        assertEquals("replicas = 1\nlog_level = info\n", Files.readString(file), () -> running.getNow(""));
        swarm.bash("swarm task approve change -n infra-automation").ok();
        assertTrue(running.get().contains("verified"));
        assertEquals("replicas = 3\nlog_level = warn\n", Files.readString(file));
    }
}
