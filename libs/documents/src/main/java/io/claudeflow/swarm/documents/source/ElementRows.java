package io.claudeflow.swarm.documents.source;

import io.claudeflow.swarm.documents.source.AnswerValues.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the values of each element of a list stand in one row of the document. The time grows with the number of values and their logarithm.
 *
 * @param places where a value stands in its own row, by its JSON pointer
 * @param doubts why a value does not count although the document has it, by its JSON pointer
 */
record ElementRows(Map<String, Hits.Hit> places, Map<String, String> doubts) {
    /** @param hits must have the amounts of lists with {@linkplain Value#anySign both signs} */
    static ElementRows of(List<Value> values, List<Section> sections, Hits hits) {
        var result = new ElementRows(new HashMap<>(), new HashMap<>());
        var lists = AnswerValues.byList(values);
        var lines = new TextLines(lists.isEmpty() ? List.of() : sections);
        for (var list : lines.size() == 0 ? List.<List<Value>>of() : lists) {
            var rows = RowAnchors.of(list, lines, hits);
            boolean dated = list.stream().anyMatch(value -> !value.isText() && !value.isNumber());
            list.stream().map(Value::field).distinct().forEach(field -> {
                var column = new RowColumn(rows, field, lines, hits);
                column.judge(result.places, result.doubts);
                ImpliedSigns.judge(column.cellsWithAnySign(), dated, lines, result.places, result.doubts);
            });
            SharedAmounts.judge(rows, lines, result.places, result.doubts);
        }
        return result;
    }
}
