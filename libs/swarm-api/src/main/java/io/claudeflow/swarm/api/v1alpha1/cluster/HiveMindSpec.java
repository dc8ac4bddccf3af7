package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import org.jspecify.annotations.Nullable;

/** The Raft group. It always exists, because it is the ledger; this section sets its size, and enables knowledge sync and backups. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HiveMindSpec(
        @JsonPropertyDescription("true gives a swarm without spec.memory a persistent Redis, for the findings of its"
                + " agents. false turns off backups and training rounds. The ledger of tasks exists either way.") //
        @Nullable Boolean enabled,
        @JsonPropertyDescription("Replicas: an odd number from 1 to 9; 1 is for development. Default 3.") //
        @Default("3") @Min(1) @Max(HiveMindSpec.MAX_REPLICAS) //
        @ValidationRule(value = "self % 2 == 1", //
                message = "replicas must be odd (1, 3, 5, 7 or 9), so that a majority is always clear") //
        @Nullable Integer replicas,
        @JsonPropertyDescription("Size of each replica's volume, for example 10Gi. It can grow if the storage class allows it. Default 1Gi.") //
        @Nullable Quantity databaseSize,
        @JsonPropertyDescription("Interval between training rounds of models, for example 30s. Default 30s.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.DURATION) @Nullable String syncInterval,
        @JsonPropertyDescription("Whether backups are made. Default false.") //
        @Nullable Boolean backupEnabled,
        @JsonPropertyDescription("How often a backup is made, for example 1h. Default 1h.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.DURATION) @Nullable String backupInterval,
        @JsonPropertyDescription("Whether the replicas' volumes outlive the cluster. A new one of the same name"
                + " continues with their ledger. Default false.") //
        @Nullable Boolean retainVolumes,
        @JsonPropertyDescription("The lease of the swarm's agents: how soon the work of a lost agent is given to others.") //
        @Nullable AgentLeaseSpec agentLease,
        @JsonPropertyDescription("Where backups are kept, and how many. Default: on a volume of 10Gi, the newest 6.") //
        @Nullable BackupSpec backup,
        @JsonPropertyDescription("The backup from which a new swarm starts: latest, or an id. With backup.path it may begin with"
                + " NAMESPACE/NAME/ of another swarm. A swarm that has started ignores it.") //
        @Size(max = 256) @Pattern("^([a-z0-9-]+/[a-z0-9-]+/)?[A-Za-z0-9][A-Za-z0-9._-]*$") @Nullable String restoreFrom) {
    /** The number of replicas if the spec has none. */
    public static final int DEFAULT_REPLICAS = 3;
    /** The maximum in the schema. */
    public static final int MAX_REPLICAS = 9;

    /** Whether knowledge is synchronised and backed up; the default is true. */
    public boolean on() {
        return !Boolean.FALSE.equals(enabled);
    }
}
