package io.claudeflow.swarm.agent.executor;

import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.mesh.agent.LogGap;
import io.claudeflow.swarm.mesh.agent.StepLabel;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a step's output to the agent's log, each line as {@code [<task>#<attempt>] line}, for a subtask behind its {@link StepLabel}. Rate-limited: a line is cut at {@value #LINE}
 * characters, and beyond {@value #RATE} lines a second (after a first {@value #BURST}) lines are counted instead of logged. Lines are
 * written on the agent's Vert.x context, so that a log appender can tell which agent they belong to.
 */
public final class StepLog {
    static final int LINE = 4_000;
    static final int RATE = 500;
    static final int BURST = 2_000;

    private static final Logger OUTPUT = LoggerFactory.getLogger("io.claudeflow.swarm.agent.task");

    private final Context context;
    private final String prefix;
    private double allowed = BURST;
    private long refilled = System.nanoTime();
    private long leftOut;

    /** @param label the subtask and its item; empty: none */
    public StepLog(Context context, String label, String task, int attempt) {
        this.context = context;
        prefix = StepLabel.write(label) + "[" + task + "#" + attempt + "]";
    }

    /** Marks a line that comes from the agent and not from the script. */
    public static String said(String sentence) {
        return "(agent) " + sentence;
    }

    /** Logs lines asynchronously, in order. Any thread. */
    public void lines(List<String> lines) {
        var shown = allowed(lines, System.nanoTime());
        if (!shown.isEmpty()) {
            context.runOnContext(_ -> shown.forEach(this::write));
        }
    }

    /** Logs how many lines were left out, if any. Any thread; call after the last line. */
    public void end() {
        var outgoing = new ArrayList<String>();
        noteLeftOut(outgoing);
        if (!outgoing.isEmpty()) {
            context.runOnContext(_ -> outgoing.forEach(this::write));
        }
    }

    private void write(String line) {
        OUTPUT.atInfo().log("{} {}", prefix, line);
    }

    private synchronized List<String> allowed(List<String> lines, long now) {
        allowed = Math.min(BURST, allowed + (now - refilled) * (RATE / 1e9));
        refilled = now;
        var shown = new ArrayList<String>(lines.size());
        for (var line : lines) {
            if (allowed >= 1) {
                allowed--;
                noteLeftOut(shown);
                shown.add(ShortText.of(line, LINE));
            } else {
                leftOut++;
            }
        }
        return shown;
    }

    private synchronized void noteLeftOut(List<String> shown) {
        if (leftOut > 0) {
            shown.add(LogGap.line(leftOut, RATE));
            leftOut = 0;
        }
    }
}
