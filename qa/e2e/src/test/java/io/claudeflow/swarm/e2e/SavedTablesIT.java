package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Saved tables over the console's HTTP API. The tests stop their consoles and their swarm, so they share the swarm with no other class. */
@Tag("thorough")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SavedTablesIT {
    private static final String FIELDS = "number, net:number, tax:number, total:number";
    private static final Pattern INVOICE = Pattern
            .compile("Invoice (\\S+)\\s+Net: (\\S+)\\s+Tax: (\\S+)(?s:.*)Total: (\\S+)");

    private final ScriptedProvider provider = new ScriptedProvider();
    /** The calls of the model by the number of their invoice. */
    private final Map<String, Integer> calls = new ConcurrentHashMap<>();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final List<Process> processes = new ArrayList<>();
    private final Path folder = LocalSwarm.sharedFolder("saved-tables");
    /** The model does not answer for an invoice whose number ends with "late" until this is complete. */
    private volatile CompletableFuture<Void> late = new CompletableFuture<>();
    private ConsoleApi console;

    SavedTablesIT() throws IOException {}

    @BeforeAll
    void start() {
        provider.model = _ -> ScriptedProvider.shell("date");
        console = startConsole();
        swarm("llm", "use", "scripted", "--endpoint", provider.endpoint(), "--key-env", "KEY", "--price", "100,0").ok();
        provider.model = this::answer;
    }

    private String answer(ScriptedProvider.Turn turn) {
        var invoice = INVOICE.matcher(turn.prompt()).results().findFirst().orElseThrow();
        var number = invoice.group(1);
        calls.merge(number, 1, Integer::sum);
        if (number.endsWith("late")) {
            late.join();
        }
        return refused.contains(number)
                ? "FAIL 400 this request is not allowed"
                : "SAY {\"number\": \"%s\", \"net\": %s, \"tax\": %s, \"total\": %s}".formatted(number,
                        invoice.group(2), invoice.group(3), invoice.group(4));
    }

    private Command command(String... words) {
        return new Command(Stream.concat(Launch.swarm().stream(), Stream.of(words)).toList(),
                Map.of("XDG_STATE_HOME", folder.toString(), "KUBECONFIG", "", "KEY", ScriptedProvider.KEY), folder);
    }

    private Command.Answer swarm(String... words) {
        return command(words).run(Duration.ofMinutes(5), "");
    }

    private ConsoleApi startConsole() {
        var log = folder.resolve("console-" + UUID.randomUUID() + ".log");
        var process = command("console", "--no-open").startInto(log);
        processes.add(process);
        // The first console also starts the swarm.
        Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .until(() -> !process.isAlive() || Files.readString(log).contains("#code="));
        return new ConsoleApi(new RunningConsole(process, log));
    }

    @BeforeEach
    void forgetCalls() {
        late.complete(null);
        late = new CompletableFuture<>();
        calls.clear();
    }

    @AfterAll
    void stop() {
        late.complete(null);
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        swarm("down").ok();
        provider.close();
    }

    private static String invoice(String number, int net, String extraLine, int total) {
        return "Invoice %s\nNet: %d.00\nTax: %d.00\n%sTotal: %d.00\n".formatted(number, net, net / 10, extraLine,
                total);
    }

    /** Returns the path of a new table. */
    private String create(String name) {
        return "tables/" + console.post("tables", Map.of("name", name, "fields", FIELDS)).path("id").asText();
    }

    /** Adds invoices whose sums are right, with the numbers that the format gives for 1 and so on. */
    private void drop(String table, String format, int count) {
        for (int at = 1; at <= count; at++) {
            var number = format.formatted(at);
            int net = 10 * (100 + Math.floorMod(number.hashCode(), 9_000));
            assertEquals(1,
                    console.drop(table, number + ".txt", invoice(number, net, "", net + net / 10))
                            .path("added")
                            .asInt());
        }
    }

    private JsonNode await(String table, String field, Object value) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(300))
                .until(() -> console.get(table), summary -> summary.path(field).asText().equals(value.toString()));
    }

    private static List<String> fields(JsonNode summary, String... names) {
        return Stream.of(names).map(name -> summary.path(name).asText()).toList();
    }

    private List<String> csv(String table) {
        return console.text(table + "/table-file?format=csv").lines().skip(1).toList();
    }

    private JsonNode row(String table, String item) {
        return console.get(table + "/table?filter=" + item).path("rows").get(0);
    }

    private void correct(String table, String item, String pointer, String value) {
        console.post(table + "/corrections",
                Map.of("item", item, "action", "set", "pointers", List.of(pointer), "value",
                        value, "digest", console.get(table + "/review/item?item=" + item).path("digest")));
    }

    private void assertEachPaidOnce(String prefix, int count) {
        var own = calls.entrySet().stream().filter(call -> call.getKey().startsWith(prefix)).toList();
        assertEquals(Collections.nCopies(count, 1), own.stream().map(Map.Entry::getValue).toList(), calls::toString);
    }

    @Test
    void aTableGrowsAfterItsTasksAreGoneAndOnlyNewDocumentsArePaidFor() {
        var table = create("Invoices");
        drop(table, "may-%d", 19);
        console.drop(table, "discounted.txt", invoice("may-discounted", 500, "Discount: 30.00\n", 520));

        console.post(table + "/sample", Map.of());
        assertEquals(List.of("5", "15", "about $0.15"),
                fields(await(table, "state", "sampled"), "answered", "waiting", "projectedCost"));
        assertEquals(5, csv(table).size());
        console.post(table + "/run", Map.of());
        var may = await(table, "state", "done");
        assertEquals(List.of("20", "0", "true"), fields(may, "answered", "toCheck", "fixed"));
        assertTrue(may.path("cost").asText().contains("$0.20"), may::toString);
        assertEquals(400, console.send("POST", table, "{\"fields\": \"payer\"}").statusCode());

        correct(table, "may-7.txt", "/number", "corrected-7");
        may.path("tasks").forEach(task -> swarm("task", "delete", task.asText()).ok());

        assertEquals(1,
                console.drop(table, "again.txt", invoice("may-discounted", 500, "Discount: 30.00\n", 520))
                        .path("known")
                        .asInt());
        console.drop(table, "wrong-sum.txt", invoice("june-wrong", 700, "", 777));
        console.drop(table, "a-reminder.txt",
                invoice("may-discounted", 500, "Discount: 30.00\n", 520) + "Please pay.\n");
        assertEquals(List.of("draft", "about $0.02"), fields(console.get(table), "state", "projectedCost"));
        assertEachPaidOnce("may-", 20);
        calls.clear();
        console.post(table + "/run", Map.of());

        assertEquals(List.of("22", "2"), fields(await(table, "state", "done"), "answered", "toCheck"));
        assertEquals(Map.of("june-wrong", 1, "may-discounted", 1), calls);
        assertTrue(row(table, "wrong-sum").path("warnings").toString().contains("770"),
                "the sums of May give the rule");
        assertTrue(row(table, "a-reminder").path("warnings").toString().contains("discounted.txt"),
                "the later document gets the mark");
        assertTrue(csv(table).stream().anyMatch(line -> line.startsWith("may-7.txt,Completed,corrected-7,")));

        correct(table, "wrong-sum.txt", "/total", "770");
        assertEquals(1, console.get(table).path("toCheck").asInt());

        assertEquals(200, console.send("DELETE", table + "/documents?path=a-reminder.txt", "").statusCode());
        assertEquals(List.of("21", "0"), fields(console.get(table), "answered", "toCheck"));
        assertTrue(csv(table).stream().noneMatch(line -> line.startsWith("a-reminder")));
    }

    @Test
    void aStoppedTableHasItsRowsAndGoesOnWithFailedDocumentsLast() {
        var table = create("Stopped");
        drop(table, "a-%d", 4);
        drop(table, "z-%d-late", 1);
        refused.add("z-1-late");
        console.post(table + "/run", Map.of());
        assertEquals("running", await(table, "answered", 4).path("state").asText());
        assertEquals(4, csv(table).size());
        assertEquals(400, console.send("DELETE", table, "").statusCode());

        console.post(table + "/stop", Map.of());
        assertEquals(List.of("4", "1"), fields(await(table, "state", "stopped"), "answered", "waiting"));
        assertEquals(4, csv(table).size());

        drop(table, "added-%d", 2);
        late.complete(null);
        console.post(table + "/run", Map.of());
        assertEquals(List.of("6", "1", "1 document could not be read."),
                fields(await(table, "state", "done"), "answered", "failed", "message"));

        refused.clear();
        console.post(table + "/run", Map.of());
        var done = await(table, "state", "done");
        assertEquals(List.of("7", "0"), fields(done, "answered", "failed"));
        assertEachPaidOnce("a", 6);

        assertEquals(200, console.send("DELETE", table, "").statusCode());
        assertEquals(404, console.send("GET", table + "/table", "").statusCode());
        assertFalse(Files.exists(folder.resolve("swarm/local/saved-tables/default").resolve(done.path("id").asText())));
        Awaitility.await().until(() -> !swarm("get", "swarmtasks").ok().out().contains(done.at("/tasks/0").asText()));
    }

    @Test
    void aTableGoesOnAfterASignalAKillAndARestartOfTheSwarm() throws IOException, InterruptedException {
        var table = create("Interrupted");
        drop(table, "b-%d", 4);
        drop(table, "y-%d-late", 1);
        console.post(table + "/run", Map.of());
        var task = await(table, "answered", 4).at("/tasks/0").asText();
        correct(table, "b-1.txt", "/number", "corrected-1");

        console.close();
        assertTrue(Files.readString(console.running().log())
                .contains(task + " is suspended, and starts no further calls"));
        console = startConsole();
        Awaitility.await()
                .until(() -> swarm("get", "swarmtask", task, "-o", "yaml").ok().out().contains("suspend: false"));

        console.running().process().destroyForcibly().waitFor();
        console = startConsole();
        swarm("down").ok();
        late.complete(null);

        var done = await(table, "state", "done");
        assertEquals(List.of("5", "1"), List.of(done.path("answered").asText(), "" + done.path("tasks").size()));
        assertEachPaidOnce("b-", 4);
        assertTrue(csv(table).getFirst().startsWith("b-1.txt,Completed,corrected-1,"));
    }

    @Test
    void twoConsolesRunATableOnceAndOneTakesOverFromTheOther() {
        var table = create("Shared");
        drop(table, "c-%d", 3);
        drop(table, "x-%d-late", 1);
        try (var other = startConsole()) {
            other.post(table + "/run", Map.of());
            console.post(table + "/run", Map.of());
            await(table, "answered", 3);
            Awaitility.await().until(() -> calls.size() == 4);
            assertEachPaidOnce("", 4);

            console.post(table + "/stop", Map.of());
            await(table, "state", "stopped");
            other.post(table + "/run", Map.of());
        }
        late.complete(null);

        assertEquals(1, await(table, "state", "done").path("tasks").size());
        assertEachPaidOnce("c-", 3);
    }

    @Test
    void aSpentBudgetIsExplainedAndCanBeRaised() {
        var table = create("Budget");
        drop(table, "d-%d", 60);

        console.post(table + "/run", Map.of("maxCost", 0.05));
        var stopped = await(table, "state", "stopped");
        assertEquals(List.of("true", "0"), fields(stopped, "budgetSpent", "failed"));
        assertTrue(stopped.path("message").asText().startsWith("The cost limit of $0.05 is reached."),
                stopped::toString);

        console.post(table + "/run", Map.of("maxCost", "50"));
        assertEquals(60, await(table, "state", "done").path("answered").asInt());
        assertEachPaidOnce("d-", 60);
    }

    @Test
    void theTableOfACommandGoesOnInTheConsole() throws IOException {
        var invoices = Files.createDirectory(folder.resolve("april"));
        Files.writeString(invoices.resolve("one.txt"), invoice("e-1", 100, "", 110));
        Files.writeString(invoices.resolve("same.txt"), invoice("e-1", 100, "", 110));
        var task = swarm("extract", "april", "--fields", FIELDS, "--rule", "net + tax = total").ok()
                .err()
                .replaceFirst("(?s).*task: (extract-\\w+).*", "$1");

        var made = console.post("tables", Map.of("task", task));
        assertEquals(List.of("april", "done", "2", "1"), fields(made, "name", "state", "answered", "toCheck"));
        assertEquals(made.path("id"), console.post("tables", Map.of("task", task)).path("id"));
        swarm("task", "delete", task).ok();
        var table = "tables/" + made.path("id").asText();
        assertEquals(1, console.drop(table, "one.txt", invoice("e-1", 100, "", 110)).path("known").asInt());
        console.drop(table, "two.txt", invoice("e-2", 200, "", 222));
        console.post(table + "/run", Map.of());

        assertEquals(List.of("3", "2"), fields(await(table, "state", "done"), "answered", "toCheck"));
        assertEachPaidOnce("e-", 2);
    }

    @Test
    void anUploadThatBreaksOffAddsNothingAndARefusedOneGetsItsAnswer() throws IOException {
        var table = create("Uploads");
        var incoming = folder.resolve("swarm/local/saved-tables/default")
                .resolve(table.replace("tables/", ""))
                .resolve("incoming")
                .toFile();
        try (var socket = new Socket(console.origin().getHost(), console.origin().getPort())) {
            socket.getOutputStream()
                    .write(("PUT /api/" + table
                            + "/documents?path=half.txt HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer "
                            + console.token() + "\r\nContent-Length: 100\r\n\r\nonly a half")
                            .getBytes(StandardCharsets.US_ASCII));
            Awaitility.await().until(() -> Objects.requireNonNull(incoming.list()).length == 1);
        }
        Awaitility.await().until(() -> Objects.requireNonNull(incoming.list()).length == 0);

        assertEquals(404,
                console.send("PUT", "tables/000000000000/documents?path=a.txt", "x".repeat(20 << 20)).statusCode());
        console.drop(table, "whole.txt", "a line\n".repeat(100_000));
        assertEquals("[{\"path\":\"whole.txt\",\"size\":700000,\"waiting\":true,\"failed\":false}]",
                console.get(table + "/documents").path("documents").toString());
        assertEquals(200, console.send("DELETE", table + "/documents?path=whole.txt", "").statusCode());
        assertEquals(0, console.get(table).path("documents").asInt());
    }
}
