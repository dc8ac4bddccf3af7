package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.capacity.LruCache;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The two fields among {@link TaskSpec#agentFields} that concern items.
 *
 * @param reuse the name under which results are kept; null: they are not
 */
public record ItemSettings(Each each, @Nullable String reuse) {
    /** In the upload {@link Each#data}, which is a stored format: the text of an item is below this folder, under the item's name. */
    public static final String TEXTS = "items/";
    /** The file of an item is below this folder and the item's name. */
    public static final String FILES = "files/";
    /** If the items are the rows of a table, this entry is a JSON object with the heading of each field, in the order of the columns. */
    public static final String COLUMNS = "columns.json";
    /** If that table was a CSV file whose cells are separated by semicolons, this entry has that separator. */
    public static final String SEPARATOR = "separator";
    /** If that table was a workbook, line N of this entry has the values and formats of the item N. No step reads it. */
    public static final String TYPED_CELLS = "cells.jsonl";
    /** The namespace of the shared memory with the results, which have the keys {@code NAME/DIGEST}. */
    public static final String REUSE_NAMESPACE = "swarm.reuse";
    /** {@code swarm extract} keeps its answers under this prefix and 16 hexadecimal digits. */
    public static final String EXTRACT_PREFIX = "extract-";

    private static final Pattern EXTRACT_NAME = Pattern.compile(EXTRACT_PREFIX + "[0-9a-f]{16}");
    private static final Each PLAIN = new Each(null, null, null, null, null, null, null);
    private static final ItemSettings NONE = new ItemSettings(PLAIN, null);
    /** They are read several times for each item of a task. */
    private static final LruCache<String, ItemSettings> RECENT = new LruCache<>(16);

    public ItemSettings {
        each = Objects.requireNonNullElse(each, PLAIN);
    }

    /** As {@code spec.each} of a SwarmTask. */
    public record Each(@Nullable String pattern, @Nullable Boolean isolate, @Nullable String data,
            @Nullable Boolean stdin, @Nullable Boolean raw, @Nullable Boolean cut, @Nullable Boolean sources) {}

    /**
     * A result that is kept for later tasks. Its JSON is a stored format.
     *
     * @param doubts as in {@link ItemSources}, after the model was asked for missing rows; null: nobody has looked for such rows
     */
    public record Kept(String result, List<String> warnings, @Nullable List<String> doubts) {}

    public static ItemSettings of(String agentFields) {
        return agentFields.isEmpty() ? NONE : RECENT.get(agentFields, () -> Json.read(agentFields, ItemSettings.class));
    }

    /** Whether the values of answers are looked up in their items. */
    public boolean looksUp() {
        return Boolean.TRUE.equals(each.sources());
    }

    /** Whether the items are the documents or rows of {@code swarm extract}. A user's own name for kept results may begin like theirs. */
    public boolean extracts() {
        return reuse != null && EXTRACT_NAME.matcher(reuse).matches();
    }

    /** Whether the items are the documents of {@code swarm extract}. Those with the same bytes share one answer. */
    public boolean extractsDocuments() {
        return extracts() && isolated() != null;
    }

    public boolean none() {
        return equals(NONE);
    }

    /** The pattern of the inputs that belong to single items; null: every item gets all inputs. */
    public @Nullable String isolated() {
        return Objects.requireNonNullElse(each.isolate(), reuse != null) ? each.pattern() : null;
    }

    /** Matches relative paths. Throws PatternSyntaxException. */
    public static Predicate<String> matcher(String pattern) {
        var matcher = FileSystems.getDefault()
                .getPathMatcher("glob:" + pattern.replaceFirst("^\\./", "").replace("**/", "{**/,}"));
        return path -> matcher.matches(Path.of(path));
    }
}
