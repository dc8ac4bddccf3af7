package io.claudeflow.swarm.workspace.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.jgit.util.QuotedString;

/** Runs git in a folder of the agent, without the user's settings. Blocks. */
public record Git(Path program, Path folder) {
    /** Writes the standard input of a command. */
    public interface Input {
        void writeTo(OutputStream out) throws IOException;
    }

    /** @param objectId any name of an object, whose length tells the hash function */
    public void init(String objectId, String... options) throws IOException {
        var format = objectId.length() > 40 ? Stream.of("--object-format=sha256") : Stream.<String>empty();
        run(Stream.of(Stream.of("init", "--quiet", "--template="), format, Stream.of(options))
                .flatMap(words -> words)
                .toArray(String[]::new));
    }

    public void run(String... arguments) throws IOException {
        run(_ -> {}, arguments);
    }

    public void run(Input input, String... arguments) throws IOException {
        var _ = read(input, arguments);
    }

    /** Returns the output of a command that prints little until it has read its input. */
    public String read(Input input, String... arguments) throws IOException {
        return finish(builder(arguments).redirectErrorStream(true), input, Process::getInputStream);
    }

    /** Writes the output of a command to a file. */
    public void write(Path target, Input input, String... arguments) throws IOException {
        var _ = finish(builder(arguments).redirectOutput(target.toFile()), input, Process::getErrorStream);
    }

    private ProcessBuilder builder(String... arguments) {
        var builder = new ProcessBuilder(Stream.concat(Stream.of(program.toString()), Stream.of(arguments)).toList())
                .directory(folder.toFile());
        builder.environment().clear();
        builder.environment().put("GIT_CONFIG_NOSYSTEM", "1");
        return builder;
    }

    private static String finish(ProcessBuilder builder, Input input, Function<Process, InputStream> printed)
            throws IOException {
        var process = builder.start();
        try (var out = process.getOutputStream()) {
            input.writeTo(out);
        }
        var output = new String(printed.apply(process).readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("git: " + output.strip());
        }
        return output;
    }

    /** A path as git's commands read it. */
    public static String quote(String path) {
        return QuotedString.GIT_PATH.quote(path);
    }

    public static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
