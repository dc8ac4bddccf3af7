package io.claudeflow.swarm.cli.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.jobs.models.WantedModel;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ModelArgumentsTest {
    private static List<WantedModel> parse(String line) {
        var command = new Words();
        new CommandLine(command).parseArgs(line.split(" "));
        return command.arguments.models();
    }

    /** It takes models both as {@code swarm fix} and as {@code swarm llm use} does. */
    static final class Words {
        final ModelArguments arguments = new ModelArguments();

        @CommandLine.Option(names = "--model")
        void option(List<String> all) {
            arguments.names(all);
        }

        @CommandLine.Parameters(arity = "0..*")
        void parameters(List<String> all) {
            arguments.names(all);
        }

        @CommandLine.Option(names = "--endpoint")
        void endpoints(List<String> all) {
            arguments.endpoints(all);
        }

        @CommandLine.Option(names = "--context")
        void contexts(List<String> all) {
            arguments.contexts(all);
        }

        @CommandLine.Option(names = "--key-env")
        void keyVariables(List<String> all) {
            arguments.keyVariables(all);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--model a --model b --key-env K --endpoint U --model c --endpoint U",
        "a b --key-env K --endpoint U c --endpoint U"})
    void optionsBelongToTheModelBeforeThem(String line) {
        assertEquals(List.of(new WantedModel("a"), new WantedModel("b", "U", "K"), new WantedModel("c", "U", null)),
                parse(line));
    }

    @Test
    void withOneModelTheirOrderDoesNotMatter() {
        assertEquals(List.of(new WantedModel("a", "U", "K")), parse("--key-env K --model a --endpoint U"));
    }

    @Test
    void aContextBelongsToTheModelBeforeIt() {
        assertEquals(List.of(new WantedModel("a").withContext(8_192), new WantedModel("b")),
                parse("--model a --context 8192 --model b"));
    }

    @ParameterizedTest
    @CsvSource({"--model a --context 32k, such as 32768", "--model a --context 32, from 1024",
        "--endpoint U, add --model", "--key-env K --model a --model b, move it after its model",
        "--model a --endpoint U --endpoint V --model b, twice for a"})
    void anOptionWithoutItsOwnModelIsRefused(String line, String message) {
        var refused = assertThrows(SwarmException.class, () -> parse(line));
        assertTrue(String.valueOf(refused.getMessage()).contains(message), refused::toString);
    }
}
