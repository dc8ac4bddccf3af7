package io.claudeflow.swarm.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/**
 * Stands in for Gitea's runner, which the package sources of the tests do not have. It registers with a real Gitea, fetches a job, runs its steps
 * with bash, and sends their output and their result, all through the runners' protocol. It knows only {@code run} and {@code if: always()}.
 */
final class GiteaRunner {
    private final Gitea gitea;
    private final Terminal terminal;
    private Map<String, String> identity = Map.of();

    /** @param terminal in a clone of the repository */
    GiteaRunner(Gitea gitea, Gitea.Repository repository, Terminal terminal) {
        this.gitea = gitea;
        this.terminal = terminal;
        var runner = call("Register",
                Map.of("name", "test", "token", repository.runnerToken(), "labels", List.of("host")))
                .path("runner");
        identity = Map.of("x-runner-uuid", runner.path("uuid").asText(), "x-runner-token",
                runner.path("token").asText());
    }

    /** Waits for the next job, runs it on its commit, and returns whether it has passed. */
    boolean runOneJob() throws IOException {
        var task = Awaitility.await("a job")
                .until(() -> call("FetchTask", Map.of()).path("task"), JsonNode::isObject);
        var workflow = new YAMLMapper().readTree(task.path("workflowPayload").binaryValue());
        terminal.ok("git fetch -q origin; git checkout -q " + task.at("/context/sha").asText());
        var log = new ArrayList<String>();
        boolean passed = true;
        for (var step : workflow.findPath("steps")) {
            if (passed || step.path("if").asText().equals("always()")) {
                log.add("::group::Run " + step.path("name").asText());
                log.addAll(terminal
                        .stdout("bash -e 2>&1 <<'STEP' || echo \"##[error]Process completed with exit code $?.\"\n"
                                + step.path("run").asText() + "\nSTEP")
                        .lines());
                passed &= !log.getLast().startsWith("##[error]");
            }
        }
        var now = Instant.now().toString();
        call("UpdateLog", Map.of("taskId", task.path("id"), "noMore", true, "rows",
                log.stream().map(line -> Map.of("time", now, "content", line)).toList()));
        call("UpdateTask", Map.of("state",
                Map.of("id", task.path("id"), "result", passed ? "RESULT_SUCCESS" : "RESULT_FAILURE", "stoppedAt",
                        now)));
        return passed;
    }

    private JsonNode call(String method, Map<String, ?> message) {
        return gitea.post("/api/actions/runner.v1.RunnerService/" + method, identity, message);
    }
}
