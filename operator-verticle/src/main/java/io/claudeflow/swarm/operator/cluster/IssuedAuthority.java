package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.pki.KeyedCertificate;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.certificate.Issuer;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.adapter.kube.ServerSideApply;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A swarm's certificate authority issued by cert-manager: a Certificate with {@code isCA}, from the issuer that the operator is configured
 * with.
 */
final class IssuedAuthority {
    private static final String KIND = "Certificate";
    private static final ResourceDefinitionContext CERTIFICATES = new ResourceDefinitionContext.Builder()
            .withGroup(Issuer.CERT_MANAGER)
            .withVersion("v1")
            .withKind(KIND)
            .withPlural("certificates")
            .withNamespaced(true)
            .build();

    private final Issuer issuer;
    private final Duration life;

    /** @param life requested lifetime; the issuer may grant less */
    IssuedAuthority(Issuer issuer, Duration life) {
        this.issuer = issuer;
        this.life = life;
    }

    /**
     * Result of a request.
     *
     * @param authority null: not issued yet
     * @param words why there is none
     */
    record Offer(@Nullable KeyedCertificate authority, String words) {}

    /**
     * Applies the Certificate and returns the newest authority in its Secret. cert-manager renews it.
     *
     * @param made the swarm's existing Secret with the authority; null: there is none yet
     */
    Offer ask(SwarmCluster cluster, ClusterNames names, @Nullable Secret made, KubernetesClient client) {
        var name = names.issuedAuthority();
        // Created here, so that the key is deleted with the swarm: a Secret that cert-manager creates outlives its Certificate.
        var secret = made != null
                ? made
                : SecretFiles.writeCertificate(cluster, name,
                        Map.of(SecretFiles.CERTIFICATE, "", SecretFiles.KEY, ""), client);
        try {
            var certificate = client.genericKubernetesResources(CERTIFICATES)
                    .inNamespace(names.namespace())
                    .resource(certificate(cluster, names))
                    .patch(ServerSideApply.as(Labels.CLUSTER_OPERATOR));
            var files = SecretFiles.read(secret);
            var pem = files.getOrDefault(SecretFiles.CERTIFICATE, "");
            return pem.isEmpty()
                    ? new Offer(null, "Certificate '" + name + "' waits for " + issuer + said(certificate))
                    : offer(new KeyedCertificate(first(pem), files.getOrDefault(SecretFiles.KEY, "")));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND || ApplyResult.namespaceEnding(e)) {
                throw e;
            }
            return new Offer(null, issuer + " is to make the swarm's authority, but cert-manager is not there;"
                    + " install it, or take OPERATOR_CERTIFICATE_ISSUER from the operator.");
        }
    }

    private Offer offer(KeyedCertificate made) {
        return made.certificate().getBasicConstraints() < 0
                ? new Offer(null, issuer + " makes no certificates that may sign others; name an issuer that does.")
                : new Offer(made, "");
    }

    private GenericKubernetesResource certificate(SwarmCluster cluster, ClusterNames names) {
        var certificate = new GenericKubernetesResource();
        certificate.setApiVersion(Issuer.CERT_MANAGER + "/v1");
        certificate.setKind(KIND);
        certificate.setMetadata(ClusterObjects.meta(cluster, names.issuedAuthority(), Labels.SWARM));
        certificate.setAdditionalProperty("spec", Map.of("secretName", names.issuedAuthority(), "isCA", true,
                "commonName", names.cluster(), "duration", life.toSeconds() + "s",
                "privateKey",
                Map.of("algorithm", "ECDSA", "size", 256, "encoding", "PKCS8", "rotationPolicy", "Always"),
                "issuerRef", Map.of("group", issuer.group(), "kind", issuer.kind(), "name", issuer.name())));
        return certificate;
    }

    /** Message of the Certificate's Ready condition. */
    private static String said(GenericKubernetesResource certificate) {
        for (int at = 0; certificate.get("status", "conditions", at) instanceof Map<?, ?> condition; at++) {
            if ("Ready".equals(condition.get("type"))) {
                return ": " + condition.get("message");
            }
        }
        return ".";
    }

    /** The first certificate of a chain. */
    private static String first(String pem) {
        var end = "-----END CERTIFICATE-----\n";
        int at = pem.indexOf(end);
        return at < 0 ? pem : pem.substring(0, at + end.length());
    }
}
