package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import io.claudeflow.swarm.jobs.extract.ExtractJob;
import io.claudeflow.swarm.jobs.extract.ExtractOutcome;
import io.claudeflow.swarm.jobs.extract.ExtractRequest;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.run.SwarmSource;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.results.TableRecipient;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the extract job through {@code libs/jobs} alone, without a command and without a terminal. */
abstract class ExtractLibraryScenarios {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final ScriptedProvider provider;
    private final Path folder;
    private final SwarmSource source;
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final ExtractRequest.Builder request = new ExtractRequest.Builder();
    private final Caller caller;

    ExtractLibraryScenarios(ClientsSwarm clients, LocalSwarm swarm, Path folder) {
        this.folder = folder;
        provider = clients.provider;
        source = SwarmSource.running(new SwarmSelection(swarm.kubeconfig(), null, null, "clients", null));
        caller = Caller.of(new PersonWhoSaysNo(), Map.of("HOME", folder.resolve("home").toString()), folder);
        request.fields = "payer, amount:number";
        // With a prompt of its own, no test reuses the answers of another test.
        request.prompt = folder.toString();
    }

    private final class PersonWhoSaysNo implements Listener {
        @Override
        public void say(String message) {
            messages.add(message);
        }

        @Override
        public void warn(String warning) {
            messages.add(warning);
        }

        @Override
        public boolean canAsk() {
            return true;
        }

        @Override
        public Optional<String> ask(String question) {
            messages.add(question);
            return Optional.of("no");
        }
    }

    private static String invoice(int amount) {
        return "Invoice of " + amount + " € for Zoë.";
    }

    private static List<String> column(OutputTable table, String heading) {
        return table.rows().stream().map(row -> row.get(table.headings().indexOf(heading)).text()).toList();
    }

    @Test
    void oneCallStartsATableOfSeveralTasksAndAnotherGetsItsRows() throws Exception {
        Files.writeString(folder.resolve("a.txt"), invoice(11));
        Files.writeString(folder.resolve("b.txt"), invoice(12));
        request.inputs = List.of("a.txt", "b.txt");
        request.itemsPerTask = 1;
        String task;

        try (var job = ExtractJob.of(request.build(), caller); var runner = new JobRunner(caller, source)) {
            task = job.start(runner);
        }
        try (var runner = new JobRunner(caller, source)) {
            var outcome = ExtractJob.follow(runner, task, TableFile.NONE, TableRecipient.NONE, TIMEOUT);
            var complete = assertInstanceOf(ExtractOutcome.Complete.class, outcome, messages::toString);
            assertEquals(List.of("11", "12"), column(complete.delivered().table(), "amount"));
        }

        assertEquals(2, provider.served.size());
        assertTrue(messages.contains("items: 2 documents"), messages::toString);
    }

    @Test
    void aDamagedDocumentMakesTheWrittenTableIncomplete() throws Exception {
        Files.writeString(folder.resolve("a.txt"), invoice(21));
        Files.writeString(folder.resolve("b.pdf"), "%PDF-1.7 damaged");
        request.inputs = List.of("a.txt", "b.pdf");
        request.output = "table.csv";

        try (var job = ExtractJob.of(request.build(), caller); var runner = new JobRunner(caller, source)) {
            var outcome = job.run(runner, TableRecipient.NONE, TIMEOUT);
            var incomplete = assertInstanceOf(ExtractOutcome.Incomplete.class, outcome, messages::toString);
            assertEquals(List.of("Completed", "Failed"), column(incomplete.delivered().table(), "phase"));
        }

        assertTrue(Files.readString(folder.resolve("table.csv")).contains("a.txt,Completed,Zoë,21"));
    }

    @Tag("thorough")
    @Test
    void aLargeTableEndsAfterItsSampleIfThePersonSaysNo() throws Exception {
        Files.write(folder.resolve("rows.csv"), IntStream.rangeClosed(0, 101)
                .mapToObj(row -> row == 0 ? "id,text" : row + "," + invoice(row))
                .toList());
        request.inputs = List.of("rows.csv");
        request.output = "table.csv";
        var sample = new ArrayList<String>();

        try (var job = ExtractJob.of(request.build(), caller); var runner = new JobRunner(caller, source)) {
            assertEquals(new ExtractOutcome.Declined(0), job.run(runner, (table, _) -> {
                sample.addAll(column(table, "amount"));
                return false;
            }, TIMEOUT));
        }

        assertEquals(List.of("1", "21", "41", "61", "81"), sample);
        assertEquals(5, provider.served.size());
        assertTrue(messages.contains("Go on with all 101 items? [y/N]"), messages::toString);
        assertFalse(Files.exists(folder.resolve("table.csv")));
    }
}
