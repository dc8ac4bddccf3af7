package io.claudeflow.swarm.checks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** With {@code -Dbusy=N}, so many processes use all the processor time that they get while the tests run, but not during the build. */
public final class BusyLoops implements LauncherSessionListener {
    private final List<Process> loops = new ArrayList<>();

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        try {
            for (int left = Integer.getInteger("busy", 0); left > 0; left--) {
                // It also ends if this JVM is killed.
                loops.add(new ProcessBuilder("sh", "-c", "while kill -0 $PPID; do :; done").start());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        loops.forEach(Process::destroy);
    }
}
