package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.tables.book.Book;
import io.claudeflow.swarm.tables.book.EarlierAnswer;
import io.claudeflow.swarm.tables.book.TableRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What a run takes from the workbook that it is about to update.
 *
 * @param edits what people have corrected or confirmed. An edit is among them until a table with its value as a confirmed one has been written
 * @param answers the answers for the items that the run does not have, in the order in which they were written
 * @param contents the digests of all its items, in the order in which they were written
 */
public record EarlierWorkbook(List<CellEdit> edits, List<EarlierAnswer> answers, TableRules rules,
        List<String> contents) {
    public static final EarlierWorkbook NONE = ofRules(TableRules.NONE);

    /** Returns what is known of a workbook that is not at hand. */
    public static EarlierWorkbook ofRules(TableRules rules) {
        return new EarlierWorkbook(List.of(), List.of(), rules, List.of());
    }

    /**
     * Returns {@link #NONE} for a file that is absent or cannot be updated. Writing the table then says why.
     *
     * @param heap how many bytes the workbook may take
     * @param contents the digests of the items of the run
     * @param elements returns the elements of the present answers for some contents, each as one line of JSON. The workbook has only digests of
     *        elements, so an edit of any other element stays in the workbook until an answer has that element
     */
    public static EarlierWorkbook read(Path file, long heap, Set<String> contents,
            Function<Set<String>, Set<String>> elements, Consumer<String> warnings) {
        EarlierWorkbook read;
        try (var book = Book.open(file, heap)) {
            read = new EarlierWorkbook(WorkbookEdits.of(book, warnings), book.answersExcept(contents), book.rules(),
                    book.contents());
        } catch (IOException | RuntimeException notOurs) {
            return NONE;
        }
        return new EarlierWorkbook(WorkbookEdits.withElements(read.edits, elements), read.answers, read.rules,
                read.contents);
    }
}
