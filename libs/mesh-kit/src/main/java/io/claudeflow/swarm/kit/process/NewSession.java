package io.claudeflow.swarm.kit.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Starts a program as the leader of a session, so that it gets no signals from the terminal and can be killed with all its children. */
public final class NewSession {
    private NewSession() {}

    /**
     * The words before the program, which keeps the process ID. macOS has no setsid, but perl. Empty if there is neither.
     *
     * @param find looks for a program on the PATH
     */
    public static List<String> prefix(Function<String, Optional<Path>> find) {
        return find.apply("setsid")
                .map(setsid -> List.of(setsid.toString()))
                .or(() -> find.apply("perl")
                        .map(perl -> List.of(perl.toString(), "-MPOSIX", "-e",
                                "POSIX::setsid(); exec { $ARGV[0] } @ARGV; exit 127")))
                .orElse(List.of());
    }
}
