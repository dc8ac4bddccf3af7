package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs programs without the user's configuration of git, and without a proxy. */
final class Programs {
    private Programs() {}

    static String text(Path folder, String... command) {
        return new String(run(folder, new byte[0], Map.of(), List.of(command)), UTF_8).strip();
    }

    static byte[] run(Path folder, byte[] input, Map<String, String> variables, List<String> command) {
        return run(folder, new ByteArrayInputStream(input), variables, command);
    }

    static byte[] run(Path folder, InputStream input, Map<String, String> variables, List<String> command) {
        var builder = new ProcessBuilder(command).directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment()
                .putAll(Map.of("GIT_CONFIG_NOSYSTEM", "1", "GIT_CONFIG_GLOBAL",
                        folder.resolve("no-configuration").toString(), "GIT_TERMINAL_PROMPT", "0", "no_proxy", "*",
                        "GIT_AUTHOR_NAME", "Person", "GIT_AUTHOR_EMAIL", "person@example.com",
                        "GIT_COMMITTER_NAME", "Person", "GIT_COMMITTER_EMAIL", "person@example.com"));
        builder.environment().putAll(variables);
        try {
            var process = builder.start();
            try (var stdin = process.getOutputStream()) {
                input.transferTo(stdin);
            }
            var output = process.getInputStream().readAllBytes();
            // Upload-pack reports an unknown commit in its output, and then fails.
            assertTrue(process.waitFor() == 0 || command.contains("upload-pack"), command::toString);
            return output;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
