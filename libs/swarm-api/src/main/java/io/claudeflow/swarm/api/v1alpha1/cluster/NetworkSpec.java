package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.claudeflow.swarm.api.v1alpha1.schema.PropertyValues;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which clients may reach the swarm, and which destinations its agents may reach. */
@SchemaCustomizer(value = PropertyValues.class, //
        input = "{egress: {x-kubernetes-preserve-unknown-fields: true, pattern: '^(open|closed)$'}}")
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NetworkSpec(
        @JsonPropertyDescription("Whom agents and Jobs may reach: open (default), closed (the swarm itself and"
                + " DNS), or whom beside these: egress rules as in a NetworkPolicy.") //
        @Nullable EgressSpec egress,
        @JsonPropertyDescription("Who may reach the APIs for users: the gateway and the memory API.") //
        @Nullable IngressSpec ingress,
        @JsonPropertyDescription("Whether event-bus clients may also connect over TCP, on port 7449 of the hive-mind."
                + " Default false.") //
        @Nullable Boolean tcpBridge,
        @JsonPropertyDescription("The HTTP proxy through which models, S3, providers, MCP servers, repositories and Prometheus are reached.") //
        @Nullable ProxySpec proxy,
        @JsonPropertyDescription("Certificate authorities that these connections trust in addition to the public ones.") //
        @Nullable TrustedCaSpec trustedCa,
        @JsonPropertyDescription("The name servers that agents and Jobs may reach if egress is not open: any (default), or cluster, the pods k8s-app=kube-dns in kube-system.") //
        @Nullable Dns dns,
        @JsonPropertyDescription("The service mesh that the swarm's pods are part of: istio (with sidecars), istio-ambient or linkerd."
                + " The operator adapts the pods, the Services and the NetworkPolicies to it. Default: none.") //
        @Nullable ServiceMesh serviceMesh) {

    /** Whether agents and Jobs may reach every address. */
    public boolean leavesEgressOpen() {
        return egress == null || EgressSpec.OPEN.equals(egress.word());
    }

    /** The name servers that agents may reach. */
    public enum Dns {
        ANY,
        CLUSTER;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** A service mesh, in one of its modes. */
    public enum ServiceMesh {
        ISTIO,
        ISTIO_AMBIENT,
        LINKERD;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** The clients that may reach the swarm. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record IngressSpec(
            @JsonPropertyDescription("Peers as in a NetworkPolicy. Default: the same namespace.") //
            @JsonInclude(JsonInclude.Include.NON_NULL) @Size(max = 64) @Nullable List<NetworkPolicyPeer> from) {
        public IngressSpec {
            from = from == null ? null : List.copyOf(from);
        }
    }

    /** An HTTP proxy. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record ProxySpec(
            @JsonPropertyDescription("Its address without a password, for example http://proxy.example.com:3128.") //
            @Required @Size(max = 512) @Pattern("^http://[^\\s/@]+/?$") String url,
            @JsonPropertyDescription("Hosts, domains and address ranges that are reached directly, as in NO_PROXY. Names that"
                    + " end with .svc or .cluster.local always are.") //
            @Size(max = 256) List<String> noProxy) {

        public ProxySpec {
            noProxy = Absent.list(noProxy);
        }
    }

    /** Certificates in PEM, in a ConfigMap of the swarm's namespace. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record TrustedCaSpec(
            @JsonPropertyDescription("Name of the ConfigMap.") //
            @Required @Size(max = 253) String configMap,
            @JsonPropertyDescription("Its key with the certificates in PEM. Default ca.crt.") //
            @Size(max = 253) @Nullable String key) {}
}
