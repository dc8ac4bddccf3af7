package io.claudeflow.swarm.documents.table;

import java.util.List;

/**
 * A table that is to be written.
 *
 * @param fields the column names, like {@code headings}, except that none of them is empty or repeated
 * @param inputColumns how many of the first columns come from a table of the user
 * @param semicolons whether that table was a CSV file with this separator
 */
public record OutputTable(List<String> headings, List<String> fields, List<List<JsonCells.Cell>> rows, int inputColumns,
        boolean semicolons) {}
