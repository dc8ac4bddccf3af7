package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * Runs the commands of a user one at a time, so that a test can check the output of each. Every command gets a new bash: files stay, but
 * variables and the current folder do not, unless {@link #with} or {@link #in} sets them. Any thread may use it.
 */
final class Terminal {
    private final Function<String, Command.Answer> bash;
    private final List<Text> history;

    /** @param bash runs a script */
    Terminal(Function<String, Command.Answer> bash) {
        this(bash, new CopyOnWriteArrayList<>());
    }

    private Terminal(Function<String, Command.Answer> bash, List<Text> history) {
        this.bash = bash;
        this.history = history;
    }

    /** Returns a terminal that runs this shell code before each command. It shares the history of this one. */
    Terminal with(String definitions) {
        return new Terminal(script -> bash.apply(definitions + "\n" + script), history);
    }

    /** Returns a terminal in that folder, which is created if it is missing. */
    Terminal in(String folder) {
        return with("mkdir -p '%1$s' && cd '%1$s' || exit".formatted(folder));
    }

    /** Runs a command that may fail. The output includes its standard error. */
    Text run(String command) {
        return remember(command, bash.apply("set +e; exec 2>&1\n" + command));
    }

    /** Runs commands that must all succeed. The output includes their standard error. */
    Text ok(String commands) {
        return exitsWith(0, commands);
    }

    /** Runs commands until one fails, and checks the exit code. The output includes their standard error. */
    Text exitsWith(int code, String commands) {
        var answer = bash.apply("set -e; exec 2>&1\n" + commands);
        var output = remember(commands, answer);
        assertEquals(code, answer.exit(), () -> "the exit code that comes with " + output);
        return output;
    }

    /** Runs a command that must succeed, and returns only its standard output. */
    Text stdout(String command) {
        var answer = bash.apply("set -e\n" + command);
        var output = remember(command, answer);
        assertEquals(0, answer.exit(), () -> "the exit code that comes with " + output);
        return new Text(output.source(), answer.out());
    }

    private Text remember(String command, Command.Answer answer) {
        var output = new Text("the output of `" + command.strip() + "`", answer.out() + answer.err());
        history.add(output);
        return output;
    }

    /** Returns the standard output of a command that must succeed, without the white space around it. */
    String value(String command) {
        return stdout(command).content().strip();
    }

    /** Returns the exact text of a file. */
    String file(String path) {
        return stdout("cat '" + path + "'").content();
    }

    /** Checks all that the commands have printed since {@link #clearHistory}. */
    void hasNeverPrinted(String secret) {
        history.forEach(output -> output.doesNotSay(secret));
    }

    void clearHistory() {
        history.clear();
    }
}
