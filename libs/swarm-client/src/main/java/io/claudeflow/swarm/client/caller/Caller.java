package io.claudeflow.swarm.client.caller;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The surroundings in which a library works for a person or a program. */
public interface Caller {
    Listener listener();

    /** The environment variables. */
    Map<String, String> variables();

    /** The working directory, which is absolute. */
    Path directory();

    /** The bytes that a file with the name {@code -} stands for. A command returns its standard input. */
    InputStream input();

    /** Returns a caller whose {@link #input} is empty. */
    static Caller of(Listener listener, Map<String, String> variables, Path directory) {
        return of(listener, variables, directory, InputStream.nullInputStream());
    }

    private static Caller of(Listener listener, Map<String, String> variables, Path directory, InputStream input) {
        record Given(Listener listener, Map<String, String> variables, Path directory,
                InputStream input) implements Caller {}
        return new Given(listener, Map.copyOf(variables), directory, input);
    }

    /** Returns the same caller in another working directory. */
    default Caller in(Path otherDirectory) {
        return of(listener(), variables(), otherDirectory, input());
    }

    /** The variable's value; null if it is not set or blank. */
    default @Nullable String variable(String name) {
        var value = variables().get(name);
        return value == null || value.isBlank() ? null : value;
    }

    /** Whether this is a job of CI. Most systems set CI, some to their own name. The launcher has the same rule. */
    default boolean inCi() {
        var ci = variable("CI");
        return ci == null
                ? Stream.of("TF_BUILD", "TEAMCITY_VERSION", "CODEBUILD_BUILD_ID")
                        .anyMatch(name -> variable(name) != null)
                : !ci.matches("(?i)false|0|no|off");
    }

    /** The command as the user calls it, for messages. */
    default String command() {
        var name = variable("SWARM_COMMAND");
        return name == null ? "swarm" : name;
    }

    /** The user's home directory. */
    default Path home() {
        var home = variable("HOME");
        return Path.of(home != null ? home : System.getProperty("user.home"));
    }

    /** Whether the working directory is the home folder or contains it, also if a link leads to one of them. */
    default boolean containsHome() {
        try {
            return home().toRealPath().startsWith(directory().toRealPath());
        } catch (IOException _) {
            return home().startsWith(directory());
        }
    }

    /** Resolves a path from the command line against the working directory. */
    default Path resolve(Path path) {
        return directory().resolve(path).normalize();
    }

    /** The bytes of a file, or for {@code -} of standard input. Throws Invalid, also if there are more than {@code most}. */
    default byte[] read(String file, int most) {
        try (var in = file.equals("-") ? input() : Files.newInputStream(resolve(Path.of(file)))) {
            var bytes = in.readNBytes(most);
            Usage.require(bytes.length < most || in.read() < 0, file + " has more than " + (most >> 20) + " MiB");
            return bytes;
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, file + " cannot be read: "
                    + (e instanceof NoSuchFileException ? "there is no such file" : e.getMessage()), e);
        }
    }
}
