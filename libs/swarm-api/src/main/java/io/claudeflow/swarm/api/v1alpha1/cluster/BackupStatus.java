package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The backups of a swarm, written by the mesh operator. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupStatus(
        @JsonPropertyDescription("The newest 50 backups of this namespace and name, the newest first, and the last complete one.") //
        List<Item> items,
        @JsonPropertyDescription("What the backup pod does now.") //
        @Nullable String activity,
        @JsonPropertyDescription("The last value of the annotation swarm.claudeflow.io/backup that was answered.") //
        @Nullable String request,
        @JsonPropertyDescription("The backup that was made for that request; absent if it has failed.") //
        @Nullable String requestedBackup,
        @JsonPropertyDescription("The last value of the annotation swarm.claudeflow.io/delete-backups that was answered.") //
        @Nullable String deletion,
        @JsonPropertyDescription("Why that deletion has failed; absent if it has succeeded.") //
        @Nullable String deletionProblem,
        @JsonPropertyDescription("The parts that the final backup of a deleted SwarmCluster still lacks: swarmtasks, ledger, memory or models.") //
        @Nullable List<String> unsaved) {
    /** Each new value of this annotation of a SwarmCluster asks for a backup. */
    public static final String ANNOTATION = "swarm.claudeflow.io/backup";
    /** Each new value of this annotation deletes backups. It has their ids, separated by commas, and optionally {@code @} and any text. */
    public static final String DELETE_ANNOTATION = "swarm.claudeflow.io/delete-backups";

    public BackupStatus {
        items = Absent.list(items);
    }

    /** One backup. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Item(
            @JsonPropertyDescription("Its name, for spec.hiveMind.restoreFrom.") //
            String id,
            @JsonPropertyDescription("When it was begun.") //
            String createdAt,
            @JsonPropertyDescription("The size of its file.") //
            long bytes,
            @JsonPropertyDescription("True if a part is missing, or was copied from an earlier backup.") //
            @Nullable Boolean incomplete) {}
}
