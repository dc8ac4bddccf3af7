package io.claudeflow.swarm.cli.resource;

import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.kube.ResourceType;
import io.claudeflow.swarm.client.kube.Table;
import java.util.ArrayList;
import java.util.List;

/** Prints the server's Tables of one kind, with later rows aligned to earlier ones. One thread. */
final class TablePrinter {
    private final Terminal terminal;
    private final Columns columns;
    private final String prefix;
    private final boolean withNamespace;
    private final boolean wide;
    private List<Table.Column> definitions = List.of();
    private boolean hasHeader;

    /** {@code qualified}: prefixes each name with its kind. */
    TablePrinter(Terminal terminal, ResourceType type, boolean qualified, boolean allNamespaces, boolean wide) {
        this.terminal = terminal;
        this.columns = new Columns(terminal.colour());
        this.prefix = qualified ? type.qualifiedSingular() + "/" : "";
        this.withNamespace = allNamespaces && type.namespaced();
        this.wide = wide;
    }

    /** Prints the rows. The header comes before the first row of all. */
    void print(Table table) {
        if (!table.columns().isEmpty()) {
            definitions = table.columns();
        }
        var rows = table.rows().stream().map(this::cells).toList();
        columns.fit(rows);
        if (!hasHeader && !rows.isEmpty()) {
            hasHeader = true;
            var header = new ArrayList<String>();
            if (withNamespace) {
                header.add("NAMESPACE");
            }
            header.addAll(Table.header(definitions, wide));
            columns.fit(List.of(header));
            terminal.line(columns.header(header));
        }
        rows.forEach(row -> terminal.line(columns.row(row)));
    }

    private List<String> cells(Table.Row row) {
        var cells = new ArrayList<String>();
        if (withNamespace) {
            cells.add(row.namespace());
        }
        var shown = Table.shown(definitions, row, wide);
        for (int i = 0; i < shown.size(); i++) {
            cells.add(i == 0 ? prefix + shown.get(i) : shown.get(i));
        }
        return cells;
    }
}
