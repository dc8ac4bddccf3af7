package io.claudeflow.swarm.cli.mcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.input.PrivateOptions;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AssistantLimitsTest {
    private final Path root;
    private final Path home;
    private final Path project;

    AssistantLimitsTest(@TempDir Path folder) throws IOException {
        root = folder;
        home = root.resolve("home");
        project = Files.createDirectories(home.resolve("shop"));
        Files.createSymbolicLink(root.resolve("link"), home);
    }

    private CommandContext context(Path directory, String workspaces) {
        return new CommandContext(new Terminal(System.out, System.err, false, false, 0, 0),
                Map.of("HOME", root.resolve("link").toString(), "WORKSPACE_FOLDER_PATHS", workspaces), directory);
    }

    @Test
    void noFileIsReadOrWrittenInTheHomeFolderOrAboveIt() {
        for (var folder : List.of(home, root)) {
            var limits = new AssistantLimits(AssistantLimits.inProject(context(folder, "")), new PrivateOptions(),
                    false);
            var refusal = assertThrows(SwarmException.class, () -> limits.inside("inputs", project.toString()));
            assertTrue(String.valueOf(refusal.getMessage()).contains("home folder"));
            assertThrows(SwarmException.class, () -> limits.output("table.csv"));
            assertThrows(SwarmException.class, limits::folder);
        }
    }

    @Test
    void theEditorsWorkspaceReplacesOnlyTheHomeFolder() {
        assertEquals(project,
                new AssistantLimits(AssistantLimits.inProject(context(home, project + ",/other")), new PrivateOptions(),
                        false).folder());
        assertEquals(project, AssistantLimits.inProject(context(project, root.toString())).directory());
    }

    /** Codex keeps 10,000 tokens of a result's JSON, and counts four bytes as a token. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "\"\n", "é€", "\u0001"})
    void pagesFitIntoCodexAndGiveTheWholeOutput(String text) {
        var output = text.repeat(50_000);
        var calls = new ToolCall.Runner(context(project, ""), UnaryOperator.identity());
        ToolCall.Work work = call -> {
            call.result().write(output.getBytes(StandardCharsets.UTF_8));
            call.caller().listener().say(output);
            return true;
        };
        var read = new StringBuilder();
        while (read.length() < output.length()) {
            var page = calls.run("task logs", read.toString().getBytes(StandardCharsets.UTF_8).length, work);
            assertTrue(Json.write(SwarmTools.Result.of(page)).getBytes(StandardCharsets.UTF_8).length < 40_000);
            read.append(page.text());
            assertEquals(read.length() < output.length(), page.messages().contains("The next part has the offset"));
        }
        assertEquals(output, read.toString());
    }
}
