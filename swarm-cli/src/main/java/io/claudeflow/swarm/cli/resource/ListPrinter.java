package io.claudeflow.swarm.cli.resource;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.PagedList;
import io.claudeflow.swarm.client.kube.ResourceType;
import io.claudeflow.swarm.client.kube.Table;
import io.claudeflow.swarm.client.resource.Selection;
import io.claudeflow.swarm.client.yaml.Documents;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.function.Predicate;

/** Prints the objects of a selection once. One thread. */
public record ListPrinter(KubeApi api, Terminal terminal) {
    /** Prints them; the exit code tells whether every named object exists. */
    public int print(Selection selection, Output output) {
        return switch (output) {
            case TABLE, WIDE -> tables(selection, output == Output.WIDE);
            case JSON, YAML, NAME -> objects(selection, output, _ -> true);
        };
    }

    private int tables(Selection selection, boolean wide) {
        int exit = ExitCode.OK;
        TablePrinter printer = null;
        ResourceType printedType = null;
        for (var target : selection.targets()) {
            try {
                var table = read(selection, target);
                if (table.rows().isEmpty()) {
                    continue;
                }
                if (printer == null || !target.type().equals(printedType)) {
                    if (printer != null) {
                        terminal.line("");
                    }
                    printer = new TablePrinter(terminal, target.type(), selection.severalKinds(),
                            selection.namespace() == null, wide);
                    printedType = target.type();
                }
                printer.print(table);
            } catch (SwarmException e) {
                exit = missing(e);
            }
        }
        if (printer == null && exit == ExitCode.OK) {
            terminal.say(selection.namespace() == null
                    ? "No resources found"
                    : "No resources found in " + selection.namespace() + " namespace.");
        }
        return exit;
    }

    private Table read(Selection selection, Selection.Target target) {
        var name = target.name();
        return name == null
                ? Table.read(new PagedList(api, selection.path(target), selection.query(target)).table())
                : Table.read(api.get(target.type().path(namespace(selection), name), Table.ACCEPT));
    }

    /** Prints those that are wanted as JSON, YAML or names. */
    public int objects(Selection selection, Output output, Predicate<KubeObject> wanted) {
        var found = new ArrayList<ObjectNode>();
        int exit = ExitCode.OK;
        for (var target : selection.targets()) {
            var name = target.name();
            try {
                if (name != null) {
                    add(api.get(target.type().path(namespace(selection), name)), target, found);
                    continue;
                }
                var list = new PagedList(api, selection.path(target), selection.query(target));
                if (output == Output.NAME) {
                    list.outlines().path("items").forEach(item -> add(item, target, found));
                } else {
                    list.forEach(item -> add(item, target, found));
                }
            } catch (SwarmException e) {
                exit = missing(e);
            }
        }
        found.removeIf(object -> !wanted.test(new KubeObject(object)));
        boolean single = selection.targets().size() == 1 && selection.targets().getFirst().name() != null;
        if (output == Output.NAME) {
            for (var object : found) {
                var target = selection.targets()
                        .stream()
                        .filter(one -> one.type().kind().equals(object.path("kind").asText()))
                        .findFirst()
                        .orElseThrow();
                terminal.line(target.type().qualifiedSingular() + "/" + object.path("metadata").path("name").asText());
            }
        } else if (!single || !found.isEmpty()) {
            var whole = single ? found.getFirst() : list(found);
            terminal.text(output == Output.JSON ? Documents.json(whole) + "\n" : Documents.yaml(whole));
        }
        return exit;
    }

    private static void add(com.fasterxml.jackson.databind.JsonNode item, Selection.Target target,
            ArrayList<ObjectNode> found) {
        if (item instanceof ObjectNode object) {
            var whole = JsonNodeFactory.instance.objectNode();
            whole.put("apiVersion", target.type().apiVersion());
            whole.put("kind", target.type().kind());
            whole.setAll(object);
            if (whole.path("metadata") instanceof ObjectNode metadata) {
                metadata.remove("managedFields");
            }
            found.add(whole);
        }
    }

    private static ObjectNode list(ArrayList<ObjectNode> found) {
        var list = JsonNodeFactory.instance.objectNode();
        list.put("apiVersion", "v1");
        list.putArray("items").addAll(found);
        list.put("kind", "List");
        list.putObject("metadata").put("resourceVersion", "");
        return list;
    }

    private int missing(SwarmException failure) {
        if (!failure.code().equals(ErrorCode.NOT_FOUND)) {
            throw failure;
        }
        terminal.say("swarm: " + failure.getMessage());
        return ExitCode.NOT_FOUND;
    }

    private String namespace(Selection selection) {
        var namespace = selection.namespace();
        if (namespace == null) {
            throw new SwarmException(ErrorCode.INVALID,
                    "an object cannot be named across all namespaces; use -n instead of -A");
        }
        return namespace;
    }
}
