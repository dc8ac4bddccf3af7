package io.claudeflow.swarm.operator.shared.identity;

/** Environment variables of the backup pod. Those of S3 are {@link #PREFIX} and the names in {@code S3Storage}. */
public final class BackupVariables {
    /** Its value of {@link OperatorVariables#ROLE}. */
    public static final String ROLE = "backup";
    public static final String PREFIX = "BACKUP_";
    /** The mount path of its volume. */
    public static final String DATA = "BACKUP_DATA";
    /** {@code s3://bucket/prefix}; absent: the backups stay on the volume. */
    public static final String PATH = "BACKUP_PATH";

    private BackupVariables() {}
}
