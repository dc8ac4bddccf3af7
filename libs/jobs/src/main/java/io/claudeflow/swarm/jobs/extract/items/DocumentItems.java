package io.claudeflow.swarm.jobs.extract.items;

import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.SameContent;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The documents of a table, in the order of their names. Of several documents with the same bytes, only one is an item. */
public final class DocumentItems extends TableItems {
    /** An agent fetches the whole upload of a task, and keeps 256 MiB of them, which is enough for two such parts. */
    private static final long MAX_BYTES = 120L << 20;

    private final ExtractDocuments documents;
    private final List<Item> items = new ArrayList<>();

    /** @param original the first of the documents with this content */
    private record Item(String name, List<String> duplicates, String original) {}

    /** Closing this object closes the documents. Throws Invalid. */
    public DocumentItems(ExtractDocuments documents, Consumer<String> warnings) {
        this.documents = documents;
        var single = new HashSet<>(documents.files().keySet());
        single.forEach(ItemList::requireDocumentName);
        var named = new ArrayList<String>();
        try {
            for (var group : SameContent.groups(documents.files())) {
                group.forEach(single::remove);
                group.stream().skip(1).forEach(name -> named.add(name + " (as " + group.getFirst() + ")"));
                // The annotation of one task may be too small for all duplicates. The items of later tasks then get the kept answer.
                Duplicates.fitting(group)
                        .forEach(some -> items
                                .add(new Item(some.getFirst(), some.subList(1, some.size()), group.getFirst())));
            }
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "a document cannot be read: " + e.getMessage(), e);
        }
        single.forEach(name -> items.add(new Item(name, List.of(), name)));
        items.sort(Comparator.comparing(Item::name));
        if (!named.isEmpty()) {
            warnings.accept("files with the same content as another get its answer, and cost nothing: "
                    + InputFiles.some(InputFiles.NAMED, named.stream().sorted().toList()));
        }
    }

    @Override
    public int count() {
        return items.size();
    }

    @Override
    Size size(int item) {
        var one = items.get(item);
        return new Size(1 + one.duplicates.size(), content(item).size(),
                one.name.getBytes(StandardCharsets.UTF_8).length,
                one.duplicates.isEmpty()
                        ? 0
                        : Duplicates.storedBytes(one.name)
                                + one.duplicates.stream().mapToInt(Duplicates::storedBytes).sum(),
                one.original.hashCode());
    }

    @Override
    FileVersion content(int item) {
        return Objects.requireNonNull(documents.files().get(items.get(item).name));
    }

    @Override
    public ItemList list(List<Integer> chosen) {
        var files = new TreeMap<String, FileVersion>();
        var originals = new TreeMap<String, String>();
        for (int item : chosen) {
            var one = items.get(item);
            files.put(one.name, content(item));
            one.duplicates.forEach(name -> originals.put(name, one.name));
        }
        return new ItemList(List.copyOf(files.keySet()), files, true, new Duplicates(originals));
    }

    /** Where there is room, the upload has the duplicates too, so that a copy of the task with new options has all files. */
    @Override
    public ItemList all(Limits limits) {
        var list = super.all(limits);
        long bytes = documents.files().values().stream().mapToLong(FileVersion::size).sum();
        return bytes > limits.bytes() / 2
                ? list
                : new ItemList(list.names(), documents.files(), true, list.duplicates());
    }

    @Override
    public String fingerprint() {
        return documents.fingerprint();
    }

    @Override
    public long maxBytes() {
        return MAX_BYTES;
    }

    @Override
    public void close() throws IOException {
        documents.close();
    }
}
