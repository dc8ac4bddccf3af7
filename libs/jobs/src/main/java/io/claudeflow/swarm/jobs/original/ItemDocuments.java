package io.claudeflow.swarm.jobs.original;

import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import java.util.Optional;

/** Opens the documents of all tables that one person reviews, with that person's rights, and has the caches for them. */
public final class ItemDocuments {
    private final SwarmConnection swarm;
    private final ReturnedDocuments returned;
    private final TaskFiles files;
    private final OpenDocuments open;
    private final RunIndex runs = new RunIndex();

    public ItemDocuments(SwarmConnection swarm, ReturnedDocuments returned) {
        this.swarm = swarm;
        this.returned = returned;
        files = new TaskFiles(path -> swarm.memory().part(path), path -> swarm.api().find(path));
        open = new OpenDocuments(new SwarmRecognizer(swarm));
    }

    /** The inputs of a task. In a table of several tasks, each run names its own task. */
    public DocumentStore inputsOf(NamedTask task) {
        return run -> {
            var name = run.path("task").asText(task.name());
            var owner = name.equals(task.name())
                    ? Optional.ofNullable(task.resource())
                    : new Tasks(swarm.api(), swarm.namespace()).find(name);
            return owner.isEmpty() ? Optional.empty() : files.find(owner.get(), run);
        };
    }

    /**
     * Empty: the table has no such item.
     *
     * @param attachment the name of a file inside the item's file; empty: that file itself
     */
    public Optional<ItemDocument> of(DocumentStore store, ItemResults table, String item, String attachment) {
        return runs.find(table.runs(), item)
                .map(run -> new ItemDocument(swarm, store, returned, run, attachment, open));
    }
}
