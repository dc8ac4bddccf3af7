package io.claudeflow.swarm.tables.table;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.kit.text.JsonTree;
import io.claudeflow.swarm.tables.table.JsonCells.Cell;
import io.claudeflow.swarm.tables.table.JsonCells.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Carries the values and formats of a workbook's row to the table of answers, apart from the texts that a model gets. This is a stored
 * format: a JSON object such as <code>{"net":[1234.56,"#,##0"],"paid":true}</code>, without the cells that are texts.
 */
public final class TypedCells {
    private TypedCells() {}

    static String json(List<String> fields, TableRow row) {
        var object = JsonNodeFactory.instance.objectNode();
        for (int column = 0; column < fields.size(); column++) {
            var value = row.values().get(column);
            if (value instanceof CellValue.Numeric number) {
                object.putArray(fields.get(column)).add(number.value()).add(number.format());
            } else if (value instanceof CellValue.Truth truth) {
                object.put(fields.get(column), truth.value());
            }
        }
        return JsonTree.text(object);
    }

    /**
     * Returns the cells of a row.
     *
     * @param row as a model gets it
     * @param typed empty for a row that is not from a workbook, or that release 0.4.0 has stored
     */
    public static Map<String, Cell> of(String row, String typed) {
        var cells = new LinkedHashMap<>(JsonCells.of(row));
        JsonCells.of(typed)
                .forEach((field, stored) -> cells.put(field,
                        stored.type() == Type.BOOLEAN
                                ? stored
                                : number(JsonCells.elements(stored.text()), cells.getOrDefault(field, Cell.EMPTY))));
        return cells;
    }

    private static Cell number(List<Cell> stored, Cell shown) {
        if (stored.size() < 2 || stored.getFirst().type() != Type.NUMBER) {
            return shown;
        }
        var number = new CellValue.Numeric(Double.parseDouble(stored.getFirst().text()), stored.get(1).text());
        return number.digits()
                .map(digits -> new Cell(digits, Type.NUMBER))
                .or(() -> number.date().map(Cell::of))
                .orElse(shown)
                .withValue(number);
    }
}
