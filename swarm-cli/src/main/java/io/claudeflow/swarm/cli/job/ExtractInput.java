package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Progress;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.input.Uploader;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import java.io.Closeable;
import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;

/** What {@code swarm extract} has read: its question and all its items. They can be submitted until this is closed. Blocks. */
public final class ExtractInput implements Closeable {
    /** Every swarm takes this much at once, so a smaller table does not ask for the room. */
    private static final long SMALL_BYTES = 8L << 20;
    /** Deflating makes some files a little longer. */
    private static final long MARGIN_BYTES = 1L << 20;
    /** Two parts run at once, and the results and other jobs need room too. */
    private static final int PARTS_IN_THE_ROOM = 4;

    private final ExtractJob job;
    private final TableItems items;
    private final Submission question;

    ExtractInput(ExtractJob job, TableItems items, Submission question) {
        this.job = job;
        this.items = items;
        this.question = question;
    }

    ExtractJob job() {
        return job;
    }

    TableItems items() {
        return items;
    }

    /** It has no items. */
    Submission question() {
        return question;
    }

    boolean isPiped(CommandContext context) {
        return items instanceof RowItems && !RowItems.isFile(context.directory(), job.inputs.getFirst());
    }

    /** A digest of the question and of the items, which changes when one of them does. */
    String digest() {
        try {
            return Sha256.hex(question.questionDigest() + items.fingerprint());
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "the copy of the rows cannot be read: " + e, e);
        }
    }

    /** The limits of a task in a swarm with any room. */
    TableItems.Limits widestLimits() {
        return new TableItems.Limits(job.itemsPerTask, items.maxBytes());
    }

    /** The limits of a task in the runner's swarm. Throws Invalid if that swarm could never take all documents. */
    TableItems.Limits limits(JobRunner runner, Terminal terminal) throws InterruptedException {
        long bytes = items.cut(widestLimits()).stream().mapToLong(TableItems.Part::bytes).sum();
        if (bytes <= SMALL_BYTES) {
            return new TableItems.Limits(job.itemsPerTask, 2 * SMALL_BYTES);
        }
        var swarm = runner.connect();
        try (var api = swarm.api(); var memory = Services.memory(api, swarm.cluster())) {
            var space = new Uploader(memory, swarm.cluster(), terminal).space();
            if (bytes > space.maxUploadBytes() && items instanceof DocumentItems && memory.fileSpace().isEmpty()) {
                requireRoomForAll(bytes, swarm.cluster());
            }
            return new TableItems.Limits(job.itemsPerTask, Math.min(items.maxBytes(), partBytes(space)));
        }
    }

    /** The room that is taken may be that of ended jobs, which give way. In the memory, it may as well be that of entries, which do not. */
    static long partBytes(FileSpace space) {
        long bytes = Math.min(space.maxUploadBytes() - MARGIN_BYTES, space.limitBytes() / PARTS_IN_THE_ROOM);
        return Math.max(1, space.store().equals(FileSpace.MEMORY)
                ? Math.min(bytes, Math.max(2 * SMALL_BYTES, space.roomBytes() / 2))
                : bytes);
    }

    /** The memory of release 0.5.0 keeps the inputs of ended tasks, so a larger table would fill it for all its users. */
    private static void requireRoomForAll(long bytes, KubeObject cluster) {
        var size = cluster.json().at("/spec/memory/size").asText("1Gi");
        var quantity = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(?:([kKMGT])(i?))?").matcher(size);
        if (quantity.matches()) {
            int power = quantity.group(2) == null ? 0 : 1 + "KMGT".indexOf(quantity.group(2).toUpperCase(Locale.ROOT));
            Usage.require(
                    bytes <= Double.parseDouble(quantity.group(1))
                            * Math.pow("i".equals(quantity.group(3)) ? 1024 : 1000, power) / 2,
                    "the documents have " + Progress.size(bytes)
                            + ". This swarm is of an earlier release, which would keep them all in its memory of "
                            + size
                            + ", and they may take only half of that. Upgrade the swarm, or set spec.artifacts.path of the SwarmCluster to a folder in S3");
        }
    }

    /** The task of a table that needs only one, or else that of its first part. */
    Submission firstTask(TableItems.Limits limits) {
        var parts = items.cut(limits);
        return question.withItems(parts.size() == 1 ? items.all(limits) : items.list(parts.getFirst()));
    }

    /** Creates the table's first task, and returns its name. */
    public String create(JobRunner runner, CommandContext context) throws InterruptedException, IOException {
        var limits = limits(runner, context.terminal());
        return items.cut(limits).size() == 1
                ? runner.submit(firstTask(limits)).task().name()
                : TableJob.create(context, runner, this, limits);
    }

    @Override
    public void close() throws IOException {
        items.close();
    }
}
