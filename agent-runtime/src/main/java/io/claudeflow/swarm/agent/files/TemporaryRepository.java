package io.claudeflow.swarm.agent.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.jgit.util.QuotedString;

/**
 * Makes a git repository for the commands of a step, with the inputs as its only commit. The agent never reads it (ADR 24). The files go to git
 * as a stream, so no attribute, filter or ignore rule applies to them. Blocks.
 *
 * @param git the program
 */
public record TemporaryRepository(Path git, Path work) {
    private static final String SETTINGS = "[user]\nname = Swarm\nemail = swarm@localhost\n[gc]\nauto = 0\n[core]\ncompression = 1\nexcludesFile = "
            + FolderScan.OUTER_RULES + "\n";

    /** Call it before any command of the step has run. */
    public void create(Map<String, FileVersion> inputs, Collection<String> ignored) throws IOException {
        await(start("init", "--quiet", "--template="));
        Files.writeString(work.resolve(".git/HEAD"), "ref: refs/heads/main\n");
        Files.writeString(work.resolve(".git/config"), SETTINGS, StandardOpenOption.APPEND);
        Files.write(Files.createDirectory(work.resolve(".git/info")).resolve("exclude"),
                ignored.stream().map(path -> "/" + path).toList());
        var importer = start("fast-import", "--quiet", "--depth=0");
        try (var out = importer.getOutputStream()) {
            // A fixed time gives all steps the same commit, and so the same version where that comes from git.
            write(out, "commit refs/heads/main\ncommitter Swarm <swarm@localhost> 946684800 +0000\ndata 6\nInputs\n");
            for (var file : inputs.entrySet()) {
                write(out, "M " + Integer.toOctalString(file.getValue().mode().bits()) + " inline "
                        + QuotedString.GIT_PATH.quote(file.getKey()) + "\ndata " + file.getValue().size() + "\n");
                file.getValue().copyTo(out);
                write(out, "\n");
            }
        }
        await(importer);
        await(start("reset", "--quiet"));
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private Process start(String... arguments) throws IOException {
        var builder = new ProcessBuilder(Stream.concat(Stream.of(git.toString()), Stream.of(arguments)).toList())
                .directory(work.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("GIT_CONFIG_NOSYSTEM", "1");
        return builder.start();
    }

    private static void await(Process process) throws IOException {
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("git: " + output.strip());
        }
    }
}
