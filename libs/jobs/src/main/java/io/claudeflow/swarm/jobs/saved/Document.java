package io.claudeflow.swarm.jobs.saved;

/**
 * A document of a saved table.
 *
 * @param path the name of its item, and of its file below the table's folder of documents
 * @param content the SHA-256 of its bytes
 * @param round how many full batches had begun when it was added. The rows are in this order, so the later of two similar documents gets the mark
 */
public record Document(String path, long size, String content, int round, Progress progress) {
    /** The subtask of an extract job that has the items. */
    static final String SUBTASK = "each";

    public enum Progress {
        WAITING,
        /** Its batch was stopped after the model had answered, and before its picture was read. It has a row, and waits for the check. */
        UNCHECKED,
        ANSWERED,
        FAILED
    }

    public boolean waits() {
        return progress == Progress.WAITING || progress == Progress.UNCHECKED;
    }

    Document with(Progress next) {
        return new Document(path, size, content, round, next);
    }
}
