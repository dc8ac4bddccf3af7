package io.claudeflow.swarm.cli.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.series.SeriesFile;
import io.claudeflow.swarm.tables.table.CsvOptions;
import io.claudeflow.swarm.tables.table.CsvTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that say how to read an ambiguous table, and the reading and writing of the user's files. */
public final class FileOptions {
    private static final int LARGEST = 16 << 20;

    @Option(names = "--decimal", paramLabel = "point|comma", description = "The decimal separator, if the file is ambiguous.")
    private @Nullable String decimal;
    @Option(names = "--dates", paramLabel = "dmy|mdy", description = "The order of day and month in dates such as 01/02/2030, if the file is ambiguous.")
    private @Nullable String dates;

    @Option(names = "--where", paramLabel = "COLUMN=VALUE", description = "Read only the rows with this value, such as host=web1; may be repeated.")
    private Map<String, String> where = Map.of();

    /** Reads a table, or for {@code -} standard input. Throws Invalid. */
    public CsvTable table(CommandContext context, String file) {
        return table(context, file, context.read(file, LARGEST));
    }

    /** Reads JSON, or a table that {@code values} turns into something that can be written as JSON. Throws Invalid. */
    public JsonNode jsonOrTable(CommandContext context, String file, Function<CsvTable, Object> values) {
        var saved = context.read(file, LARGEST);
        return JsonInput.read(name(file), saved)
                .orElseGet(() -> Json.MAPPER.<JsonNode>valueToTree(values.apply(table(context, file, saved))));
    }

    /** Reads one series from a table or from a JSON list. Throws Invalid. */
    public SeriesFile.Series series(CommandContext context, String file, @Nullable String column) {
        var saved = context.read(file, LARGEST);
        var lines = JsonInput.read(name(file), saved)
                .map(list -> list.valueStream()
                        .map(JsonNode::toString)
                        .collect(Collectors.joining("\n"))
                        .getBytes(StandardCharsets.UTF_8));
        return new SeriesFile(table(context, file, lines.orElse(saved))).one(column);
    }

    private CsvTable table(CommandContext context, String file, byte[] saved) {
        var table = new CsvTable(name(file), saved,
                new CsvOptions(choice("--decimal", decimal, CsvOptions.Decimal.values()),
                        choice("--dates", dates, CsvOptions.DateOrder.values())),
                context.terminal()::say);
        where.forEach(table::keep);
        return table;
    }

    private static <E extends Enum<E>> @Nullable E choice(String option, @Nullable String given, E[] allowed) {
        return given == null
                ? null
                : Stream.of(allowed)
                        .filter(one -> one.name().equalsIgnoreCase(given))
                        .findFirst()
                        .orElseThrow(() -> new SwarmException(ErrorCode.INVALID, option + " is '" + given
                                + "', allowed are " + Arrays.toString(allowed).toLowerCase(Locale.ROOT)));
    }

    private static String name(String file) {
        return file.equals("-") ? "standard input" : file;
    }

    /** Writes the picture that {@code --svg} asks for, if it does. Throws Invalid. */
    public static void draw(CommandContext context, @Nullable Path svg, Supplier<String> picture) {
        try {
            if (svg != null) {
                Files.writeString(context.resolve(svg), picture.get());
            }
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "--svg: " + svg + " cannot be written; does its folder exist?",
                    e);
        }
    }
}
