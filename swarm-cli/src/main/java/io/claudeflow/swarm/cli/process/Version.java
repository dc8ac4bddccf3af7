package io.claudeflow.swarm.cli.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version of this release, written by the build. */
public record Version(String number) {
    /** The running version. */
    public static final Version CURRENT = read();

    private static Version read() {
        try (var in = Version.class.getResourceAsStream("/io/claudeflow/swarm/cli/version.properties")) {
            var properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return new Version(properties.getProperty("version", "unknown"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
