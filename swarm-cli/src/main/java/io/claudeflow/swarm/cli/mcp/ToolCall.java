package io.claudeflow.swarm.cli.mcp;

import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** Collects the answer to one call of a tool: one page of its result, and its last messages. It answers no question. Any thread. */
final class ToolCall implements Listener {
    /** Codex cuts the middle out of a result whose JSON has more than 40,000 bytes. A page, the messages and a job's report have to fit together. */
    private static final int PAGE_BYTES = 24_000;
    private static final int MESSAGE_BYTES = 6_000;
    private static final int LAST_MESSAGES = 12;
    private static final int COLUMNS = 200;

    /** How the work of a call has ended. */
    enum End {
        DONE,
        FAILED,
        /** The time to wait was over before the task had ended. */
        GOES_ON
    }

    /** Returns whether the work has succeeded. */
    @FunctionalInterface
    interface Work {
        boolean run(ToolCall call) throws InterruptedException, IOException;
    }

    record Answer(End end, String text, String messages) {
        boolean failed() {
            return end == End.FAILED;
        }

        boolean goesOn() {
            return end == End.GOES_ON;
        }
    }

    /**
     * Runs the work of the tools in the project's folder.
     *
     * @param hints completes the commands that the message of a failure recommends
     */
    record Runner(Caller project, UnaryOperator<String> hints) {
        /**
         * @param command the command that gives a person the same result
         * @param offset the first byte of the result that the answer has
         */
        Answer run(String command, long offset, Work work) {
            var call = new ToolCall(project, offset);
            return call.answer(attempt(work, call), command);
        }

        private End attempt(Work work, ToolCall call) {
            try {
                return work.run(call) ? End.DONE : End.FAILED;
            } catch (SwarmException e) {
                call.say("swarm: " + hints.apply(String.valueOf(e.getMessage())));
                return e.code().equals(TaskWait.NOT_ENDED) ? End.GOES_ON : End.FAILED;
            } catch (IOException | InvalidPathException e) {
                call.say("swarm: " + e.getMessage());
                return End.FAILED;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return End.GOES_ON;
            }
        }
    }

    private final Caller project;
    private final Page page;
    private final ByteArrayOutputStream messages = new ByteArrayOutputStream();
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    private ToolCall(Caller project, long offset) {
        this.project = project;
        page = new Page(offset, PAGE_BYTES);
    }

    /** The caller for the libraries. Its input is empty, because the server's standard input carries the protocol. */
    Caller caller() {
        return Caller.of(this, project.variables(), project.directory());
    }

    @Override
    public void say(String message) {
        messages.writeBytes((message + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void warn(String warning) {
        warn("swarm: warning: ", warning);
    }

    @Override
    public void warn(String label, String warning) {
        warnings.add(Phrases.withoutControls(warning));
        say(label + Phrases.withoutControls(warning));
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Gets the bytes of the result. */
    OutputStream result() {
        return page;
    }

    /** Adds a line to the result. */
    void line(String text) {
        page.writeText(text + "\n");
    }

    /** Returns a terminal for the printers that lay a result out in columns, as the commands do. */
    Terminal layout() {
        return new Terminal(new PrintStream(page, true, StandardCharsets.UTF_8),
                new PrintStream(messages, true, StandardCharsets.UTF_8), false, false, 0, COLUMNS);
    }

    private Answer answer(End end, String command) {
        var last = lastMessages(messages.toString(StandardCharsets.UTF_8).lines().toList());
        var result = page.text();
        if (result.contains("\uFFFD")) {
            last.add("This output is not UTF-8, so some bytes are replaced. For the exact one, run: swarm " + command);
        }
        if (page.total() > page.end()) {
            last.add("This is a part of " + page.total() + " bytes. The next part has the offset " + page.end() + ".");
        }
        return new Answer(end, result, String.join("\n", last));
    }

    /** The last lines that have room, of which the first may lack its end. */
    private static List<String> lastMessages(List<String> lines) {
        var kept = new ArrayList<String>();
        int room = MESSAGE_BYTES;
        for (var line : lines.reversed()) {
            if (room <= 0 || kept.size() == LAST_MESSAGES) {
                break;
            }
            var page = new Page(0, room);
            page.writeText(line);
            kept.addFirst(page.text() + (page.total() > page.end() ? "…" : ""));
            room = page.room();
        }
        return kept;
    }
}
