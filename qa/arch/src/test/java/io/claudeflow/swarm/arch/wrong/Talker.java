package io.claudeflow.swarm.arch.wrong;

import java.io.IOException;
import java.util.Objects;
import picocli.CommandLine;

/** Uses a terminal in each way that a library must not. */
public final class Talker {
    void talk() throws IOException {
        System.out.println(System.in.read());
        System.err.println(Objects.requireNonNull(System.console()).readLine());
        IO.println(CommandLine.class);
    }
}
