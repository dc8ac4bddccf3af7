package io.claudeflow.swarm.cli.process;

import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Environment of a command, read from the process once in {@code Main}.
 *
 * @param terminal output streams
 * @param variables copy of the environment variables
 * @param directory working directory, absolute
 */
public record CommandContext(Terminal terminal, Map<String, String> variables, Path directory) {
    public CommandContext {
        variables = Map.copyOf(variables);
    }

    /** The variable's value; null if it is not set or blank. */
    public @Nullable String variable(String name) {
        var value = variables.get(name);
        return value == null || value.isBlank() ? null : value;
    }

    /** Whether this is a job of CI. Most systems set CI, some to their own name. The launcher has the same rule. */
    public boolean inCi() {
        var ci = variable("CI");
        return ci == null
                ? Stream.of("TF_BUILD", "TEAMCITY_VERSION", "CODEBUILD_BUILD_ID")
                        .anyMatch(name -> variable(name) != null)
                : !ci.matches("(?i)false|0|no|off");
    }

    /** The command as the user calls it, for messages. */
    public String command() {
        var name = variable("SWARM_COMMAND");
        return name == null ? "swarm" : name;
    }

    /** The user's home directory. */
    public Path home() {
        var home = variable("HOME");
        return Path.of(home != null ? home : System.getProperty("user.home"));
    }

    /** Whether the working directory is the home folder or contains it, also if a link leads to one of them. */
    public boolean containsHome() {
        try {
            return home().toRealPath().startsWith(directory.toRealPath());
        } catch (IOException _) {
            return home().startsWith(directory);
        }
    }

    /** Resolves a path from the command line against the working directory. */
    public Path resolve(Path path) {
        return directory.resolve(path).normalize();
    }

    /** The bytes of a file, or for {@code -} of standard input. Throws Invalid, also if there are more than {@code most}. */
    public byte[] read(String file, int most) {
        try (var in = file.equals("-") ? System.in : Files.newInputStream(resolve(Path.of(file)))) {
            var bytes = in.readNBytes(most);
            Usage.require(bytes.length < most || in.read() < 0, file + " has more than " + (most >> 20) + " MiB");
            return bytes;
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, file + " cannot be read: "
                    + (e instanceof NoSuchFileException ? "there is no such file" : e.getMessage()), e);
        }
    }
}
