package io.claudeflow.swarm.jobs.extract.items;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableItemsTest {
    private static final TableItems.Limits WIDE = new TableItems.Limits(ItemList.MAX_ITEMS, Long.MAX_VALUE);
    @TempDir
    Path folder;

    private Caller context() {
        return Caller.of(Listener.SILENT, Map.of(), folder);
    }

    private TableItems rows(int count, IntFunction<String> row) throws IOException {
        Files.write(folder.resolve("t.csv"),
                Stream.concat(Stream.of("a;b"), IntStream.rangeClosed(1, count).mapToObj(row)).toList());
        return RowItems.read(context(), "t.csv", null);
    }

    private TableItems documents() {
        var documents = new ExtractDocuments(folder, null);
        documents.addAll(List.of("."));
        return new DocumentItems(documents, _ -> {});
    }

    private void zip(int count, IntFunction<String> name, IntFunction<String> content) throws IOException {
        var files = new TreeMap<String, FileVersion>();
        IntStream.range(0, count)
                .forEach(at -> files.put(name.apply(at),
                        FileVersion.of(content.apply(at).getBytes(StandardCharsets.UTF_8))));
        ZipFiles.write(files, Files.newOutputStream(folder.resolve("in.zip")));
    }

    @Test
    void aTableThatFitsIsOneTask() throws IOException {
        try (var items = rows(ItemList.MAX_ITEMS, at -> at + ";x")) {
            assertEquals(1, items.cut(WIDE).size());
        }
    }

    @Test
    void rowsKeepTheirNumbersAndTheirFormInEveryPart() throws IOException {
        try (var items = rows(30_000, at -> at + ";x")) {
            var parts = items.cut(WIDE);
            assertEquals(IntStream.rangeClosed(1, 30_000).mapToObj(String::valueOf).toList(),
                    parts.stream().flatMap(part -> items.list(part).names().stream()).toList());
            var last = items.list(parts.getLast()).data();
            assertEquals("{\"a\":\"30000\",\"b\":\"x\"}",
                    Objects.requireNonNull(last.get(ItemSettings.TEXTS + 30_000)).text("row", 99));
            assertTrue(last.containsKey(ItemSettings.COLUMNS) && last.containsKey(ItemSettings.SEPARATOR));
            assertEquals(List.of("1", "6001", "12001", "18001", "24001"), items.sample(5, WIDE).names());
        }
    }

    @Test
    void aPartWaitsForTheOneBeforeItOnlyIfTheyShareARow() throws IOException {
        try (var items = rows(6, at -> (at == 5 ? 4 : at) + ";x")) {
            assertEquals(List.of(false, false, true),
                    items.cut(new TableItems.Limits(2, Long.MAX_VALUE))
                            .stream()
                            .map(TableItems.Part::repeats)
                            .toList());
        }
    }

    @Test
    void bytesBoundAPartAndADuplicateStaysWithItsOriginal() throws IOException {
        for (var name : List.of("a", "b", "c", "d")) {
            Files.writeString(folder.resolve(name), name.repeat(name.equals("c") ? 9_000 : 2_000));
        }
        Files.copy(folder.resolve("a"), folder.resolve("z"));
        try (var items = documents()) {
            var lists = items.cut(new TableItems.Limits(100, 5_000)).stream().map(items::list).toList();
            assertEquals(List.of(List.of("a", "b"), List.of("c"), List.of("d")),
                    lists.stream().map(ItemList::names).toList());
            assertEquals(Map.of("z", "a"), lists.getFirst().duplicates().originals());
            assertEquals(5, items.rows());
        }
    }

    @Test
    void namesBoundAPart() throws IOException {
        zip(4_500, at -> "x".repeat(235) + at, String::valueOf);
        try (var items = documents()) {
            assertEquals(3, items.cut(WIDE).size());
        }
    }

    @Test
    void moreDuplicatesThanOneTaskCanListWaitForTheKeptAnswer() throws IOException {
        zip(1_000, at -> "x".repeat(235) + (1_000 + at), _ -> "the same");
        try (var items = documents()) {
            assertEquals(List.of(false, true), items.cut(WIDE).stream().map(TableItems.Part::repeats).toList());
            assertEquals(1_000, items.rows());
        }
    }

    @Test
    void aChangedDocumentChangesTheFingerprint() throws IOException {
        var file = Files.writeString(folder.resolve("a"), "one");
        try (var before = documents(); var same = documents()) {
            Files.setLastModifiedTime(Files.writeString(file, "two"), FileTime.fromMillis(0));
            try (var after = documents()) {
                assertEquals(before.fingerprint(), same.fingerprint());
                assertNotEquals(before.fingerprint(), after.fingerprint());
            }
        }
    }

    @Test
    void twoPartsFitTheRoom() {
        long mib = 1 << 20;
        assertEquals(63 * mib,
                TableItems.partBytes(new FileSpace(FileSpace.MEMORY, 0, 800 * mib, 800 * mib, 64 * mib)));
        assertEquals(25 * mib,
                TableItems.partBytes(new FileSpace(FileSpace.MEMORY, 0, 100 * mib, 100 * mib, 64 * mib)));
        assertEquals(20 * mib,
                TableItems.partBytes(new FileSpace(FileSpace.MEMORY, 760 * mib, 800 * mib, 40 * mib, 64 * mib)));
        assertEquals(50 * mib,
                TableItems.partBytes(new FileSpace(FileSpace.FOLDER, 200 * mib, 200 * mib, 0, 200 * mib)));
    }
}
