package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.pod.SecretRef;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An MCP server whose tools tasks may use. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ToolServerSpec(
        @JsonPropertyDescription("The name by which tasks list it in their tools.") //
        @Required @Size(max = 24) @Pattern(Patterns.NAME) //
        @ValidationRule(value = "!(self in ['shell', 'memory', 'findings', 'agents', 'tasks'])", //
                message = "shell, memory, findings, agents and tasks are the names of built-in tools; choose another name") //
        String name,
        @JsonPropertyDescription("Its Streamable HTTP endpoint, for example http://docs:8080/mcp.") //
        @Required @Size(max = 1024) @Pattern("^https?://[^ ]+$") String url,
        @JsonPropertyDescription("Secret with a bearer token, by default under token.") //
        @Nullable SecretRef secretRef,
        @JsonPropertyDescription("The tools that tasks may use. Default: all.") //
        @JsonInclude(JsonInclude.Include.NON_NULL) @Size(max = 128) @Nullable List<@Size(min = 1, max = 128) String> allow,
        @JsonPropertyDescription("The tools that may run again after a crash, because a second call does no harm.") //
        @Size(max = 128) List<@Size(min = 1, max = 128) String> repeatable,
        @JsonPropertyDescription("The tools that run only after a person has approved the call.") //
        @Size(max = 128) List<@Size(min = 1, max = 128) String> approve) {
    public ToolServerSpec {
        allow = allow == null ? null : List.copyOf(allow);
        repeatable = Absent.list(repeatable);
        approve = Absent.list(approve);
    }
}
