package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.kit.text.TerminalText;
import io.claudeflow.swarm.sandbox.StepFolder;
import io.claudeflow.swarm.workspace.files.ConfinedFile;
import io.claudeflow.swarm.workspace.files.Folder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * What a model gets of a command's output: the text that a terminal would show, with short paths and with marked cuts.
 *
 * @param work the working directory, as commands see it
 */
record ShownOutput(StepFolder folder, Path work, SecretMask mask) {
    /** The room for the mark of a cut, and for the line with the exit code. */
    private static final int NOTE_CHARS = 400;
    private static final int MIN_CHARS = 200;
    private static final int MAX_CHECK_CHARS = 8_000;
    /** Only that many long outputs are kept, so that a long conversation does not fill the disk. */
    private static final int KEPT_FILES = 20;

    /** A secret that colours had split is masked here. The project's own path stays, because the user's files may contain it. */
    String plain(String output) {
        var text = mask.on(TerminalText.of(output)).replace(folder.script() + ": ", "");
        return work.startsWith(folder.root()) ? text.replace(work + "/", "./") : text;
    }

    /** The whole output of a check. */
    String ofCheck(ScriptOutput output) {
        return plain(output.whole()).replace(work + "/", "./").strip();
    }

    /**
     * The beginning and the end of a check's output.
     *
     * @param summary stands for the middle; it may be empty
     */
    static String shortened(String whole, Supplier<String> summary) {
        return TerminalText.cut(whole, MAX_CHECK_CHARS)
                .map(cut -> cut.with(("the middle of the output is left out. " + summary.get()).strip()))
                .orElse(whole);
    }

    /**
     * Saves all of a long output in the step's temporary folder.
     *
     * @param number counts the commands of this attempt
     */
    String ofCommand(InlineResult output, int number, int maxChars) {
        var text = plain(output.value()).stripTrailing();
        var shortened = TerminalText.cut(text, Math.max(MIN_CHARS, maxChars - NOTE_CHARS));
        if (output.truncated()) {
            return shortened.map(cut -> cut.with("the middle is left out")).orElse(text)
                    + "\n[The output has more than 1 MiB, so only its beginning and its end were kept. Write it to a file in $TMPDIR, and search that.]";
        }
        return shortened
                .map(cut -> cut.with((cut.firstLine() == cut.lastLine()
                        ? "a part of line " + cut.firstLine() + " is"
                        : "lines " + cut.firstLine() + " to " + cut.lastLine() + " of " + cut.lines() + " are")
                        + " left out; " + save(text, number)))
                .orElse(text);
    }

    /** Returns how the model can see the rest. */
    private String save(String text, int number) {
        var name = "output-" + number % KEPT_FILES + ".txt";
        try {
            new ConfinedFile(new Folder(folder.root()), folder.temporary().getFileName() + "/" + name)
                    .write((text + "\n").getBytes(StandardCharsets.UTF_8));
            return "all of it is in $TMPDIR/" + name + ", for grep, sed -n or cut -c";
        } catch (IOException e) {
            return "to see them, filter the output with grep or sed -n";
        }
    }
}
