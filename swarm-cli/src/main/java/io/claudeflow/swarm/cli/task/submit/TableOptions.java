package io.claudeflow.swarm.cli.task.submit;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.task.table.ExplodeOption;
import io.claudeflow.swarm.cli.task.table.OutputOption;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.jobs.submit.ScriptFile;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for the answers and their table, which {@code swarm task submit} and {@code swarm extract} have. */
public final class TableOptions {
    @Mixin
    public OutputOption output = new OutputOption();
    @Mixin
    public ExplodeOption list = new ExplodeOption();
    @Option(names = "--answer", paramLabel = "FILE", description = "The JSON Schema that the answer to the prompt has to fit.")
    private @Nullable String schemaFile;
    @Option(names = "--sheet", paramLabel = "NAME", description = "With --rows: the sheet of an .xlsx workbook, by its name or number. It is needed if several sheets have rows.")
    public @Nullable String sheet;
    @Option(names = "--sources", negatable = true, description = "Look each value of an answer up in its document or row, without a model. The table says where it was found, and marks the cells to check.")
    public @Nullable Boolean sources;

    /** Reads the file of {@code --answer}. Returns null if none is named, and throws Invalid. */
    public @Nullable JsonNode readSchema(Caller caller) {
        var file = schemaFile;
        if (file == null) {
            return null;
        }
        try {
            return Json.read(ScriptFile.text(file, caller.read(file, 1 << 20)).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "--answer: " + file + " is not JSON: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }
}
