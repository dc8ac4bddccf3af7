package io.claudeflow.swarm.cli;

import io.claudeflow.swarm.cli.options.CommandHints;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.kit.config.ConfigException;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.localswarm.up.DiskWatch;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Assembles the commands, runs one, and turns each failure into a message and an exit code. */
final class Cli {
    /** Environment variable: if it is set, unexpected failures print their stack trace. */
    static final String TRACE = "SWARM_TRACE";

    /** Commands that may wait for a task. */
    private static final Pattern WAITING = Pattern.compile("swarm (fix|extract|task (submit|wait|retry))");

    private Cli() {}

    /** Runs the command that the arguments name. Blocks; does not end the process. */
    public static int run(CommandContext context, String... arguments) {
        var all = SwarmCommand.verbs(context);
        var wanted = arguments.length == 0 ? null : all.get(arguments[0]);
        // Only the wanted command is created: reading the options of all takes longer than most commands run.
        return line(context, wanted == null ? all : Map.of(arguments[0], wanted)).execute(arguments);
    }

    /** The command line with all commands; runs nothing. */
    public static CommandLine commandLine(CommandContext context) {
        return line(context, SwarmCommand.verbs(context));
    }

    private static CommandLine line(CommandContext context, Map<String, Supplier<Object>> commands) {
        var line = SwarmHelp.of(new SwarmCommand());
        commands.forEach((name, command) -> line.addSubcommand(name, command.get()));
        CommonOptions.addBelow(line);
        var terminal = context.terminal();
        line.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8));
        line.setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8));
        line.setColorScheme(CommandLine.Help.defaultColorScheme(
                terminal.colour() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setExpandAtFiles(false);
        line.setExecutionStrategy(parsed -> execute(parsed, context));
        line.setParameterExceptionHandler((failure, _) -> usage(context, failure));
        line.setExecutionExceptionHandler((failure, command, _) -> failed(context, failure, command.getParseResult()));
        return line;
    }

    private static int execute(ParseResult parsed, CommandContext context) {
        var help = CommandLine.executeHelpRequest(parsed);
        if (help != null) {
            return help;
        }
        var line = parsed.asCommandLineList().getLast();
        if (!line.getSubcommands().isEmpty()) {
            // The arguments name only a group of commands.
            line.usage(line.getOut());
            return ExitCode.USAGE;
        }
        var typed = line.getParseResult();
        IntSupplier command = () -> {
            try {
                Wakeup.before(typed, context);
            } catch (RuntimeException | InterruptedException e) {
                return failed(context, e, typed);
            }
            try {
                return new CommandLine.RunLast().execute(parsed);
            } catch (CommandLine.ExecutionException e) {
                return failed(context, e.getCause() instanceof Exception cause ? cause : e, typed);
            }
        };
        try {
            return WAITING.matcher(typed.commandSpec().qualifiedName()).matches()
                    ? Wakeup.localData(typed, context)
                            .map(data -> DiskWatch.of(data, context.terminal()).run(command))
                            .orElseGet(command::getAsInt)
                    : command.getAsInt();
        } catch (SwarmException e) {
            return failed(context, e, typed);
        }
    }

    private static int usage(CommandContext context, ParameterException failure) {
        var command = failure.getCommandLine().getCommandSpec();
        var text = failure.getMessage();
        if (failure instanceof UnmatchedArgumentException unmatched) {
            var word = unmatched.getUnmatched().getFirst();
            var hint = JobHints.of(command.qualifiedName(), word);
            if (hint.isPresent()) {
                context.terminal().say("swarm: " + hint.get());
                return ExitCode.USAGE;
            }
            text = (word.startsWith("-")
                    ? "there is no option '"
                    : command.subcommands().isEmpty()
                            ? "there is nothing to do with '"
                            : "there is no command '")
                    + word + "'";
            if (!unmatched.getSuggestions().isEmpty()) {
                text += "; did you mean " + unmatched.getSuggestions().getFirst() + "?";
            }
        }
        context.terminal().say("swarm: " + text + "; see: " + command.qualifiedName() + " --help");
        return ExitCode.USAGE;
    }

    private static int failed(CommandContext context, Exception failure, ParseResult typed) {
        var terminal = context.terminal();
        switch (failure) {
            // A signal stops the swarm that the command is starting, which is no fault.
            case SwarmException lost when ProcessEnd.signalled() && lost.code().blame() != ErrorCode.Blame.USER -> {
                return ExitCode.INTERRUPTED;
            }
            case SwarmException expected -> {
                new CommandHints(context.command(), typed).complete(expected.getMessage())
                        .lines()
                        .forEach(line -> terminal.say("swarm: " + line));
                return ExitCode.of(expected.code());
            }
            case ConfigException config -> {
                config.problems().forEach(problem -> terminal.say("swarm: " + problem));
                return ExitCode.USAGE;
            }
            case InterruptedException _ -> {
                return ExitCode.INTERRUPTED;
            }
            default -> {
                terminal.say("swarm: this is a defect: " + failure
                        + "; please report it with what 'SWARM_TRACE=1 swarm …' prints");
                if (context.variable(TRACE) != null) {
                    failure.printStackTrace(terminal.err());
                }
                return ExitCode.FAILED;
            }
        }
    }
}
