package io.claudeflow.swarm.cli.terminal;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.logs.LogSink;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Standard output and standard error. Results go to {@code out}, messages to {@code err}. Any thread may write; each call writes whole
 * lines and flushes.
 */
public final class Terminal implements LogSink {
    /**
     * Set by the launcher if standard output is a terminal: {@code ROWS COLUMNS}, and a third word if the launcher has already printed a
     * first line.
     */
    public static final String SIZE = "SWARM_TERMINAL";

    private static final Path KEYBOARD = Path.of("/dev/tty");
    private static final int DEFAULT_ROWS = 24;
    private static final int DEFAULT_COLUMNS = 80;
    private static final int BUFFER = 1 << 16;
    private static final long SECOND = 1_000_000_000;
    private static final String ERASE = "\r\u001b[J";
    /** Turns line wrapping off, so that the terminal cuts long lines. */
    private static final String CUT = "\u001b[?7l";
    private static final String WRAP = "\u001b[?7h";

    private final PrintStream out;
    private final PrintStream err;
    private final boolean interactive;
    private final boolean colour;
    private final List<String> warnings = new ArrayList<>();
    private int rows;
    private int columns;
    /** Whether there are lines below the cursor that the next output has to erase. */
    private boolean showing;
    private boolean ofProcess;
    private long measured = System.nanoTime();

    /** Creates a terminal of that size if {@code interactive}, else a pipe. */
    public Terminal(PrintStream out, PrintStream err, boolean interactive, boolean colour, int rows, int columns) {
        this.out = out;
        this.err = err;
        this.interactive = interactive;
        this.colour = colour;
        this.rows = rows;
        this.columns = columns;
    }

    /** The process's own streams; respects NO_COLOR and TERM=dumb. */
    public static Terminal ofProcess(Map<String, String> variables) {
        var out = new PrintStream(new java.io.BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER),
                false, StandardCharsets.UTF_8);
        var err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        var size = variables.getOrDefault(SIZE, "").split(" ", -1);
        boolean dumb = "dumb".equals(variables.get("TERM"));
        boolean interactive = size.length >= 2 && !dumb;
        boolean colour = interactive && variables.getOrDefault("NO_COLOR", "").isEmpty();
        var terminal = new Terminal(out, err, interactive, colour,
                interactive ? number(size[0], DEFAULT_ROWS) : DEFAULT_ROWS,
                interactive ? number(size[1], DEFAULT_COLUMNS) : DEFAULT_COLUMNS);
        terminal.showing = size.length > 2;
        terminal.ofProcess = true;
        return terminal;
    }

    private static int number(String text, int fallback) {
        try {
            int number = Integer.parseInt(text);
            return number > 0 ? number : fallback;
        } catch (NumberFormatException e) {
            return fallback;
        }
    }

    /**
     * Shows lines until the next output. The terminal cuts them at the window's edge, and the cursor stays above them, so that they can be
     * erased completely even after the window was resized.
     */
    @Override
    public synchronized void show(List<String> lines) {
        out.append(ERASE).append(CUT).append(String.join("\n", lines)).append(WRAP).append('\r');
        if (lines.size() > 1) {
            out.append("\u001b[" + (lines.size() - 1) + "A");
        }
        out.flush();
        showing = true;
    }

    /** Erases the shown lines. */
    @Override
    public synchronized void clear() {
        if (showing) {
            showing = false;
            out.append(ERASE);
            out.flush();
        }
    }

    /** Reads the window's size, at most once a second, because it takes a process. */
    public synchronized void measure() {
        if (!interactive || System.nanoTime() - measured < SECOND) {
            return;
        }
        measured = System.nanoTime();
        try {
            var asked = new ProcessBuilder("stty", "size").redirectInput(KEYBOARD.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (var answer = asked.inputReader(StandardCharsets.US_ASCII)) {
                var size = String.valueOf(answer.readLine()).split(" ", -1);
                if (size.length == 2) {
                    rows = number(size[0], rows);
                    columns = number(size[1], columns);
                }
            }
        } catch (IOException e) {
            // Without stty the size stays as it is.
            measured = Long.MAX_VALUE;
        }
    }

    /** Writes a line of the result. */
    @Override
    public synchronized void line(String text) {
        clear();
        out.append(text).append('\n');
        out.flush();
    }

    /** Writes text of the result unchanged. */
    public synchronized void text(String text) {
        clear();
        out.append(text);
        out.flush();
    }

    /** Writes bytes of the result unchanged. */
    @Override
    public synchronized void bytes(byte[] data, int length) {
        clear();
        out.write(data, 0, length);
        out.flush();
    }

    /** Writes a message, which is not part of the result. */
    @Override
    public synchronized void say(String text) {
        clear();
        out.flush();
        err.append(text).append('\n');
        err.flush();
    }

    @Override
    public void alert(String message) {
        say(Paint.BAD.on(message, colour));
    }

    @Override
    public int maxProgressLines() {
        return Math.max(1, rows() - 1);
    }

    /** Writes a warning on one line. */
    @Override
    public void warn(String text) {
        warn("swarm: warning: ", text);
    }

    /** The same for a warning whose line begins with another label. */
    @Override
    public synchronized void warn(String label, String text) {
        warnings.add(Phrases.withoutControls(text));
        say(label + warnings.getLast());
    }

    /** The warnings so far, for a program that does not read standard error. */
    public synchronized List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Whether the reader of standard output has closed it, for example {@code head}. */
    @Override
    public boolean closed() {
        return out.checkError();
    }

    /** Whether a file or a pipe has taken all of standard output. False for a screen, and for output that this process captures. */
    public synchronized boolean redirected() {
        return ofProcess && !interactive && !closed();
    }

    /** The raw stream, for picocli. */
    public PrintStream out() {
        return out;
    }

    public PrintStream err() {
        return err;
    }

    /** Whether standard output is a terminal on which lines can be redrawn. */
    public boolean interactive() {
        return interactive;
    }

    @Override
    public boolean showsProgress() {
        return interactive;
    }

    /** Only a terminal on both standard input and standard output is asked, so a script never waits for an answer. */
    @Override
    public boolean canAsk() {
        var console = interactive ? System.console() : null;
        return console != null && console.isTerminal();
    }

    @Override
    public Optional<String> ask(String question) {
        if (!canAsk()) {
            return Optional.empty();
        }
        clear();
        return Optional.ofNullable(System.console())
                .map(console -> console.readLine("%s ", question))
                .map(String::strip)
                .filter(answer -> !answer.isEmpty());
    }

    /**
     * The same as {@link #confirm}, but a terminal is also asked if standard input is a file or a pipe. Use it only where the command would otherwise
     * fail, because a script that runs in a terminal is asked too.
     */
    public boolean confirmAtKeyboard(String question) {
        if (!ofProcess || !interactive) {
            return false;
        }
        try (var keyboard = Files.newBufferedReader(KEYBOARD)) {
            text(question + " [y/N] ");
            return Listener.isYes(Objects.toString(keyboard.readLine(), "").strip());
        } catch (IOException e) {
            // A process without a controlling terminal has nobody to ask.
            return false;
        }
    }

    @Override
    public Optional<String> askSecret(String question) {
        return Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .map(console -> console.readPassword("%s ", question))
                .map(String::new)
                .filter(answer -> !answer.isBlank());
    }

    /** Whether to use colours. */
    public boolean colour() {
        return colour;
    }

    public synchronized int rows() {
        return rows;
    }

    public synchronized int columns() {
        return columns;
    }
}
