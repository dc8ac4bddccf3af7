package io.claudeflow.swarm.mesh.artifact;

/**
 * Where a swarm keeps the files of tasks, and how much room it has for them. {@code GET} of {@link StoredArchive#UPLOADS} answers it.
 * A figure without a limit is {@link Long#MAX_VALUE}.
 *
 * @param store          {@link #MEMORY}, {@link #FOLDER} or {@link #S3}
 * @param usedBytes      in the memory, this includes all entries; in S3 it is 0
 * @param roomBytes      what fits now, before anything gives way
 * @param maxUploadBytes the size of the largest upload that can ever fit
 */
public record FileSpace(String store, long usedBytes, long limitBytes, long roomBytes, long maxUploadBytes) {
    public static final String MEMORY = "memory";
    public static final String FOLDER = "folder";
    public static final String S3 = "s3";
    /** The size of the largest upload in the memory. */
    public static final long MEMORY_UPLOAD_BYTES = 64L << 20;
}
