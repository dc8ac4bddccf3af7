package io.claudeflow.swarm.jobs.extract.parts;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeRefusal;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.jobs.extract.items.TableItems;
import io.claudeflow.swarm.jobs.run.JobSwarm;
import io.claudeflow.swarm.jobs.submit.ItemRequest;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.util.List;

/**
 * Submits the parts of a table, which are numbered from 1. Blocks.
 *
 * @param question the task of a part, without its items
 * @param all the items of the whole table
 * @param table see {@link TablePart#table}
 */
public record PartSource(JobSwarm swarm, Submission question, TableItems all, String table, TableItems.Limits limits,
        List<TableItems.Part> parts, List<String> models) {
    public PartSource(JobSwarm swarm, Submission question, TableItems all, TableRecord record) {
        this(swarm, question, all, record.table(), record.limits(), all.cut(record.limits()), record.models());
    }

    TableItems.Part part(int number) {
        return parts.get(number - 1);
    }

    /** Whether the part is a single item that is larger than a part should be. */
    boolean isOversized(int number) {
        return part(number).bytes() > limits.bytes();
    }

    public ItemList items(int number) {
        return all.list(part(number));
    }

    /** Uploads the part, and creates its task. */
    KubeObject create(int number, TaskBudget budget) throws InterruptedException {
        var place = new TablePart(table, number, parts.size());
        try {
            return question.with(request -> {
                request.cluster = swarm.cluster().name();
                request.models = models;
            })
                    .asPart(items(number), place, budget)
                    .submit(swarm.target(), swarm.api(), swarm.namespace(), swarm.jobs())
                    .task();
        } catch (SwarmException e) {
            if (!e.code().equals(KubeRefusal.CONFLICT)) {
                throw e;
            }
            // Another command goes on with the same table.
            return swarm.tasks().get(place.taskName());
        }
    }

    /** Uploads the documents of a part again, because they may have been evicted. The same bytes get the same name, so the task finds them. */
    void uploadAgain(int number) throws InterruptedException {
        var items = items(number);
        if (items.documents()) {
            var _ = ItemRequest.upload(items, swarm.api(), swarm.cluster(), Listener.SILENT);
        }
    }
}
