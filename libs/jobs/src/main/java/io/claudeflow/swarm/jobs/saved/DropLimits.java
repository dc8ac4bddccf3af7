package io.claudeflow.swarm.jobs.saved;

import io.claudeflow.swarm.documents.Conversion;

/**
 * What a saved table takes.
 *
 * @param fileBytes the size of one document
 * @param zipBytes the size of one zip file
 * @param files the documents of one table
 * @param totalBytes the size of all documents of one table
 */
public record DropLimits(long fileBytes, long zipBytes, int files, long totalBytes) {
    public static final DropLimits DEFAULT = new DropLimits(Conversion.MAX_FILE_BYTES, 4L << 30, 50_000, 32L << 30);
}
