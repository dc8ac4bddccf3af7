package io.claudeflow.swarm.cli.mcp;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.ExitCode;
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

/**
 * Runs a command of {@code swarm} in this process, and keeps one page of its output.
 *
 * @param selection the options that choose the swarm
 */
public record CapturedCommand(Runner runner, CommandContext context, List<String> selection) {
    /** Codex cuts the middle out of a result whose JSON has more than 40,000 bytes. A page, the messages and a job's report have to fit together. */
    private static final int PAGE_BYTES = 24_000;
    private static final int MESSAGE_BYTES = 6_000;
    private static final int COLUMNS = 200;
    private static final int LAST_MESSAGES = 12;
    /** No script has this exit code. */
    private static final int GOES_ON = -1;

    /** Returns the exit code. */
    @FunctionalInterface
    public interface Runner {
        int run(CommandContext context, String... arguments);
    }

    /** Returns the exit code. */
    @FunctionalInterface
    interface Work {
        int run(CommandContext context) throws InterruptedException, IOException;
    }

    /** @param messages the last lines of standard error */
    record Output(int exitCode, String text, String messages) {
        /** Whether the time to wait was over before the task had ended. */
        boolean goesOn() {
            return exitCode == GOES_ON;
        }

        boolean failed() {
            return exitCode != ExitCode.OK && !goesOn();
        }
    }

    /** @param command such as {@code task logs} */
    Output run(String command, List<String> arguments, long offset) {
        var words = new ArrayList<>(List.of(command.split(" ")));
        selection.stream()
                .filter(option -> !option.startsWith("--cluster=") || !command.matches("status|task list"))
                .forEach(words::add);
        words.addAll(arguments);
        return capture(command, offset, captured -> runner.run(captured, words.toArray(String[]::new)));
    }

    /** @param command the one that prints the same output in a terminal */
    Output capture(String command, long offset, Work work) {
        var page = new Page(offset, PAGE_BYTES);
        var errors = new ByteArrayOutputStream();
        var terminal = new Terminal(new PrintStream(page, true, StandardCharsets.UTF_8),
                new PrintStream(errors, true, StandardCharsets.UTF_8), false, false, 0, COLUMNS);
        int exitCode = attempt(work, new CommandContext(terminal, context.variables(), context.directory()));
        var messages = lastMessages(errors.toString(StandardCharsets.UTF_8).lines().toList());
        var text = page.kept.toString(StandardCharsets.UTF_8);
        if (text.contains("\uFFFD")) {
            messages.add(
                    "This output is not UTF-8, so some bytes are replaced. For the exact one, run: swarm " + command);
        }
        if (page.total > offset + page.kept.size()) {
            messages.add("This is a part of " + page.total + " bytes. The next part has the offset "
                    + (offset + page.kept.size()) + ".");
        }
        return new Output(exitCode, text, String.join("\n", messages));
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
            for (byte value : line.getBytes(StandardCharsets.UTF_8)) {
                page.write(value);
            }
            kept.addFirst(page.kept.toString(StandardCharsets.UTF_8) + (page.total > page.kept.size() ? "…" : ""));
            room = page.room;
        }
        return kept;
    }

    private static int attempt(Work work, CommandContext context) {
        try {
            return work.run(context);
        } catch (SwarmException e) {
            context.terminal().say("swarm: " + e.getMessage());
            return e.code().equals(TaskWait.NOT_ENDED) ? GOES_ON : ExitCode.FAILED;
        } catch (IOException | InvalidPathException e) {
            context.terminal().say("swarm: " + e.getMessage());
            return ExitCode.FAILED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return GOES_ON;
        }
    }

    /** Keeps the bytes from an offset on, as long as they have room in a string of JSON. It does not end inside a character. */
    private static final class Page extends OutputStream {
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        private final long offset;
        private int room;
        private long total;

        Page(long offset, int room) {
            this.offset = offset;
            this.room = room;
        }

        @Override
        public void write(int value) {
            boolean endsCharacter = (value & 0xC0) == 0x80 && room > -3;
            if (total++ == offset + kept.size() && (room > 0 || endsCharacter)) {
                kept.write(value);
                room -= "\"\\\n\r\t".indexOf(value) >= 0 ? 2 : (value & 0xFF) < ' ' ? 6 : 1;
            }
        }
    }
}
