package io.claudeflow.swarm.tables.book;

import java.util.List;

/**
 * The rules about the sums of a table, each as a text such as {@code net + tax = total}. This is a part of the stored format {@link Written}.
 *
 * @param stated the rules that a person has given
 * @param found the rules that the rows of the table have shown
 * @param dropped the rules that a person has dropped, which are not found again
 */
public record TableRules(List<String> stated, List<String> found, List<String> dropped) {
    public static final TableRules NONE = new TableRules(List.of(), List.of(), List.of());

    public TableRules {
        stated = List.copyOf(stated);
        found = List.copyOf(found);
        dropped = List.copyOf(dropped);
    }
}
