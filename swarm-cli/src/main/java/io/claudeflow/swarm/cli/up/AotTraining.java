package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Scratch;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.localswarm.up.TrainingSwarm;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;

/**
 * Runs a complete swarm without output, from which the JVM creates the launcher's AOT caches. One process runs the swarm and another one
 * the usual commands, so that the cache for commands has only the classes that they need.
 */
final class AotTraining {
    private static final Duration COMMANDS_WITHIN = Duration.ofMinutes(20);
    /** The similar invoice has other values than the model gives, so that the correction of the first leads to proposals. */
    private static final String INVOICE = """
            Acme Supplies Limited
            Invoice number  A-%1$s
            Date of issue  %1$s/01/2030
            Delivered on %1$s January 2030, at 10:30
            Paper  2 x 1.50  3.00
            Total amount  %1$s.00
            """;
    /** A reader finds its objects without an index. The long comment takes the upload past the sizes at which it is hashed and sent differently. */
    private static final String PDF = """
            %%PDF-1.4
            1 0 obj <</Type /Catalog /Pages 2 0 R>> endobj
            2 0 obj <</Type /Pages /Kids [3 0 R] /Count 1>> endobj
            3 0 obj <</Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R
              /Resources <</Font <</F <</Type /Font /Subtype /Type1 /BaseFont /Helvetica>> >> >> >> endobj
            4 0 obj <</Length %d>> stream
            %s
            endstream endobj
            %%%s
            trailer <</Root 1 0 R>>
            %%%%EOF
            """;
    private static final int COMMENT_BYTES = 1 << 20;
    private static final String FIELDS = "--fields=seller,number,date:date,amount:number";
    private static final String REPORT = "report.json";
    /** Stands for the task of the last {@link #REPORT}. */
    private static final String TASK = "TASK";
    private static final List<List<String>> COMMANDS = List.of(
            List.of("task", "submit", "--name", "one", "--wait", "--", "echo", "x"),
            List.of("get", "swarmclusters,swarmagents,swarmtasks"), List.of("get", "pods", "-A", "-o", "yaml"),
            List.of("status"), List.of("describe", "swarmtask/one"), List.of("task", "logs", "one"),
            List.of("task", "list"), List.of("token"), List.of("endpoint", "hivemind"), List.of("topology"),
            List.of("memory", "put", "team/one", "1"), List.of("memory", "list", "team"),
            List.of("fix", "grep paid invoice.txt", "--apply"),
            List.of("extract", "invoice.txt", FIELDS, "--output", "table.xlsx", "--report", REPORT),
            List.of("task", "correct", TASK, "--item", "invoice.txt", "seller=Acme Supplies Limited", "--confirm"),
            List.of("extract", "similar.txt", FIELDS, "--report", REPORT), List.of("task", "items", TASK, "-o", "csv"),
            List.of("extract", "invoice.txt", "invoice.pdf", FIELDS, "--output", "table.xlsx"),
            List.of("extract", "rows.csv", FIELDS, "--output", "table.csv"),
            List.of("task", "submit", "--input", "invoice.txt", "--input", "similar.txt", "--each", "*.txt",
                    "--isolate",
                    "--output", "sizes.csv", "--", "wc", "-c"),
            List.of("task", "retry", TASK, "--item", "similar.txt", "--output", "similar.csv"),
            List.of("task", "graph", "one"), List.of("events"), List.of("usage"),
            List.of("scale", "swarmcluster/training", "--replicas=3"));

    private final CommandContext context;
    private final DataDirectory data;
    private final Terminal log;

    public AotTraining(CommandContext context, Path folder) {
        this.context = new CommandContext(quiet(), context.variables(), context.directory());
        this.log = context.terminal();
        this.data = new DataDirectory(context.resolve(folder), "");
    }

    private static Terminal quiet() {
        var nowhere = new PrintStream(OutputStream.nullOutputStream());
        return new Terminal(nowhere, nowhere, true, true, 40, 120);
    }

    /**
     * Blocks until the swarm has run and stopped.
     *
     * @param user runs commands on it and returns their exit code
     */
    public int live(IntSupplier user) throws IOException, InterruptedException {
        return new TrainingSwarm(context, data, new StartupPrinter(context, data)).live(user);
    }

    /** Like {@link #use}, but in a separate process; {@code program} runs swarm. */
    public int useBy(List<String> program) {
        var command = new ArrayList<>(program);
        command.addAll(List.of("train", "--use", data.path().toString()));
        try {
            var process = new ProcessBuilder(command).inheritIO().start();
            // Nobody watches the training, so a command that hangs must not keep it running.
            process.onExit()
                    .completeOnTimeout(process, COMMANDS_WITHIN.toSeconds(), TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly();
            return process.onExit().join().exitValue();
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INTERNAL, "the swarm has no user: " + e.getMessage(), e);
        }
    }

    /**
     * Runs all usual commands on the running swarm.
     *
     * @param commands runs one command line
     */
    public int use(ToIntBiFunction<CommandContext, String[]> commands) {
        // The data directory may be in a checkout, all of which swarm fix would upload.
        try (var scratch = Scratch.create("swarm-training")) {
            var project = scratch.folder();
            Files.writeString(project.resolve("invoice.txt"), INVOICE.formatted(12));
            Files.writeString(project.resolve("similar.txt"), INVOICE.formatted(25));
            Files.writeString(project.resolve("invoice.pdf"), pdf(INVOICE.formatted(13)));
            Files.writeString(project.resolve("rows.csv"),
                    "id,text\n1,Müller has paid 12.00 for A-12.\n2,Nothing is due.\n",
                    StandardCharsets.ISO_8859_1);
            return use(commands, new CommandContext(context.terminal(), context.variables(), project));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String pdf(String text) {
        var page = text.lines()
                .map(line -> "(" + line + ") '")
                .collect(Collectors.joining(" ", "BT /F 12 Tf 20 TL 50 800 Td ", " ET"));
        return PDF.formatted(page.length(), page, "-".repeat(COMMENT_BYTES));
    }

    private int use(ToIntBiFunction<CommandContext, String[]> commands, CommandContext inProject) throws IOException {
        int exit = ExitCode.OK;
        for (var command : COMMANDS) {
            var words = new ArrayList<>(command);
            var report = inProject.resolve(Path.of(REPORT));
            if (words.contains(TASK) && Files.exists(report)) {
                words.set(words.indexOf(TASK), Json.read(Files.readAllBytes(report)).path("task").asText());
            }
            int dashes = command.indexOf("--");
            words.addAll(dashes < 0 ? words.size() : dashes, List.of("--data-dir", data.path().toString()));
            int code = commands.applyAsInt(inProject, words.toArray(String[]::new));
            if (code != ExitCode.OK) {
                log.say("swarm: '" + String.join(" ", command) + "' has ended with exit code " + code);
            }
            exit = Math.max(exit, code);
        }
        return exit;
    }
}
