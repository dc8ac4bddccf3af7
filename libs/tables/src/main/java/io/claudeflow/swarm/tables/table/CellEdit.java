package io.claudeflow.swarm.tables.table;

/**
 * A value that a person has typed into a table, or has confirmed there as it was.
 *
 * @param item the name of the row's item
 * @param content as in {@link OutputTable.Origin}
 * @param path as in {@link OutputTable#paths}
 * @param element as in {@link OutputTable.Origin}
 * @param value with the type that the person has given it, which may differ from that of its field. A date is a string such as 2030-01-31
 * @param changed false: the person has confirmed the row, and left this cell as it was
 * @param occurrence which of the equal elements of its list the row is, from 0
 * @param withdrawn the person no longer confirms the value
 */
public record CellEdit(String item, String content, String path, String element, JsonCells.Cell value,
        boolean changed, int occurrence, boolean withdrawn) {}
