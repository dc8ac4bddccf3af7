package io.claudeflow.swarm.sandbox;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** Builds the command lines of this library's small programs, which run on the agent's own Java. */
final class SmallJvm {
    static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));
    static final Path JAR = Path
            .of(URI.create(SmallJvm.class.getProtectionDomain().getCodeSource().getLocation().toString()));

    private SmallJvm() {}

    /**
     * With -Xrs the JVM leaves all signals as they are. Otherwise it would block SIGQUIT for the step's command, and would not ignore SIGTERM.
     *
     * @param jar the path at which the program sees {@link #JAR}
     */
    static List<String> command(Path jar, Class<?> program) {
        return List.of(JAVA_HOME + "/bin/java", "-Xint", "-Xrs", "-Xmx32m", "-XX:+UseSerialGC", "-XX:-UsePerfData",
                "-XX:+DisableAttachMechanism", "-Xlog:disable", "--enable-native-access=ALL-UNNAMED", "-cp",
                jar.toString(), program.getName());
    }
}
