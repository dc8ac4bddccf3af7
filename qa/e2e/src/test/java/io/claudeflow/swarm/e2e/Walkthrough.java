package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.e2e.ShellBlock.Where;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The terminal of a new user who follows a page. It has an empty home folder, and begins in a folder with {@code swarm} and the examples. The
 * current folder and exported variables last from block to block. It inherits only the PATH, so it has no real key, token or kubeconfig.
 */
final class Walkthrough implements AutoCloseable {
    /** The model that the pages name. */
    static final String MODEL = "anthropic/claude-haiku-5-5";
    private static final Pattern REAL_SERVER = Pattern
            .compile("https?://(?!127\\.)|git@|(--model|llm use)[ =](?!scripted[ -])");

    final ScriptedProvider provider = new ScriptedProvider();
    final Terminal terminal = new Terminal(this::bash);

    private final Path home;
    private final Map<String, String> replacements = new LinkedHashMap<>();

    Walkthrough(Path home) throws IOException {
        this.home = home;
        provider.model = ExampleModel::reply;
        provider.reviewer = ExampleModel::review;
        provider.listedModels = List.of("scripted", ExampleModel.CHEAP, "scripted-strong");
        replace(MODEL, "scripted --key-env MODEL_KEY --endpoint " + provider.endpoint());
        Map.of("openai/gpt-6-luna", ExampleModel.CHEAP, "anthropic/claude-sonnet-5-6", "scripted-strong")
                .forEach((shown, name) -> {
                    replace("--model " + shown,
                            "--model " + name + " --key-env MODEL_KEY --endpoint " + provider.endpoint());
                    replace(shown, name);
                });
        var java = Launch.client().stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
        Files.writeString(Files.createDirectory(home.resolve("package")).resolve("swarm"),
                "#!/bin/sh\nexec " + java + " \"$@\"\n");
        Files.createFile(home.resolve(".shell"));
        terminal.ok("""
                cd package; chmod +x swarm; cp -r '%s/examples' .
                export PATH="$PWD:$PATH" MODEL_KEY=%s NO_COLOR=1 LC_ALL=C.UTF-8
                printf '[user]\\nname = Ada\\nemail = ada@example.com\\n' >~/.gitconfig
                """.formatted(LocalSwarm.REPOSITORY, ScriptedProvider.KEY));
    }

    /** Replaces a text in all later blocks and their output, as a reader puts in an address of their own. */
    void replace(String shown, String actual) {
        replacements.put(shown, actual);
    }

    static List<ShellBlock> blocks(String page) {
        var blocks = ShellBlock.of(page).stream().filter(block -> block.where() == Where.GUIDE).toList();
        assertFalse(blocks.isEmpty(), page + " has no block that is marked 'bash guide'");
        return blocks;
    }

    void follow(String page) {
        blocks(page).forEach(this::type);
    }

    /** Runs a block, whose standard output and error together have to end as the page shows. */
    void type(ShellBlock block) {
        var commands = replaced(block.text());
        assertFalse(REAL_SERVER.matcher(commands).find(), () -> "this block could reach a real server:\n" + commands);
        var output = terminal.ok(commands).content();
        System.out.println("$ " + block.text() + output);
        var expected = new ShellBlock(block.heading(), block.where(), commands, replaced(block.answer()));
        assertTrue(expected.isAnsweredBy(output),
                () -> "under '" + block.heading() + "', the page shows\n" + block.answer() + "instead of\n" + output);
    }

    private String replaced(String shown) {
        var text = shown;
        for (var replacement : replacements.entrySet()) {
            text = text.replace(replacement.getKey(), replacement.getValue());
        }
        return text;
    }

    private Command.Answer bash(String script) {
        var session = """
                set -o pipefail; . ~/.shell
                trap '{ export -p; printf "cd %q\\n" "$PWD"; } >~/.shell' EXIT
                """;
        var path = Path.of(System.getProperty("java.home"), "bin") + ":"
                + Place.realBinaries().map(folder -> folder + ":").orElse("") + System.getenv("PATH");
        var words = List.of("env", "-i", "HOME=" + home, "PATH=" + path, "bash", "-c",
                session + script);
        return new Command(words, Map.of(), home).run(Duration.ofMinutes(5), "");
    }

    /** Stops the swarm that the page has started, if any. */
    @Override
    public void close() {
        try (provider) {
            terminal.run("data=~/.local/state/swarm/local; [ ! -d \"$data\" ] || swarm down --data-dir \"$data\"");
        }
    }
}
