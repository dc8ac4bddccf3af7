package io.claudeflow.swarm.cli.resource;

import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.kube.KubeApi;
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

    /** {@code qualified}: prefixes each name with its kind. */
    TablePrinter(Terminal terminal, ResourceType type, boolean qualified, boolean allNamespaces, boolean wide) {
        this.terminal = terminal;
        this.columns = new Columns(terminal.colour());
        this.prefix = qualified ? type.qualifiedSingular() + "/" : "";
        this.withNamespace = allNamespaces && type.namespaced();
        this.wide = wide;
    }

    /** Prints header and rows. */
    void table(Table table) {
        if (!table.columns().isEmpty()) {
            definitions = table.columns();
        }
        var header = new ArrayList<String>();
        if (withNamespace) {
            header.add("NAMESPACE");
        }
        header.addAll(Table.header(definitions, wide));
        var rows = table.rows().stream().map(this::cells).toList();
        columns.fit(List.of(header));
        columns.fit(rows);
        terminal.line(columns.header(header));
        rows.forEach(row -> terminal.line(columns.row(row)));
    }

    /** Prints the rows of a change, without a header. */
    void rows(Table table) {
        if (!table.columns().isEmpty()) {
            definitions = table.columns();
        }
        var rows = table.rows().stream().map(this::cells).toList();
        columns.fit(rows);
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

    /** Reads a path as a Table. */
    static Table read(KubeApi api, String pathAndQuery) {
        return Table.read(api.get(pathAndQuery, Table.ACCEPT));
    }
}
