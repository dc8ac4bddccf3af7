package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.terminal.Paint;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.jobs.fix.FixDelivery;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Scanner;

/** Prints the patch of {@code swarm fix}: in colour and without binary content on a terminal, and unchanged into a pipe or a file. */
record PatchPrinter(Terminal terminal) implements FixDelivery.Recipient {
    private static final int SHOWN_LINES = 2_000;

    @Override
    public boolean isPerson() {
        return terminal.interactive();
    }

    @Override
    public boolean take(Path patch) throws IOException {
        if (isPerson()) {
            show(patch);
        } else {
            Files.copy(patch, terminal.out());
            terminal.out().flush();
        }
        return !terminal.closed();
    }

    private void show(Path patch) throws IOException {
        terminal.line("");
        try (var lines = new Scanner(new InputStreamReader(Files.newInputStream(patch), StandardCharsets.UTF_8))
                .useDelimiter("\r?\n")) {
            boolean binary = false;
            int shown = 0;
            while (lines.hasNext()) {
                var line = lines.next();
                binary &= !line.startsWith("diff --git ");
                if (!binary && ++shown <= SHOWN_LINES) {
                    terminal.line(paint(line).on(Phrases.printable(line), terminal.colour()));
                }
                binary |= line.equals("GIT binary patch");
            }
            terminal.line(shown > SHOWN_LINES ? "… and " + (shown - SHOWN_LINES) + " more lines in " + patch : "");
        }
    }

    private static Paint paint(String line) {
        return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
            case '+' -> Paint.GOOD;
            case '-' -> Paint.BAD;
            case ' ' -> Paint.PLAIN;
            default -> Paint.STRONG;
        };
    }
}
