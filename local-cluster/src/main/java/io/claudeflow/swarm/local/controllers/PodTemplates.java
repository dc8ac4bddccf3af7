package io.claudeflow.swarm.local.controllers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.kit.text.Sha256;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Functions that the controllers of pods share: the hash of a template, a pod created from it, and a pod's owner. Pure. */
final class PodTemplates {
    static final String HASH_LABEL = "pod-template-hash";
    /** No vowels, as in Kubernetes, so that no words result. */
    private static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";
    private static final ObjectMapper CANONICAL = JsonMapper.builder()
            .configure(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS, true)
            .build();

    private PodTemplates() {}

    /** Equal for equal templates, whatever hash label they have; 10 letters. */
    static String hash(PodTemplateSpec template) {
        try {
            Map<?, ?> tree = KubernetesClients.JSON.convertValue(template, Map.class);
            if (tree.get("metadata") instanceof Map<?, ?> metadata
                    && metadata.get("labels") instanceof Map<?, ?> labels) {
                labels.remove(HASH_LABEL);
            }
            var digest = Sha256.digest().digest(CANONICAL.writeValueAsString(tree).getBytes(StandardCharsets.UTF_8));
            var text = new StringBuilder();
            for (int i = 0; i < 10; i++) {
                text.append(ALPHABET.charAt((digest[i] & 0xff) % ALPHABET.length()));
            }
            return text.toString();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("template cannot be hashed", e);
        }
    }

    /** Five random letters for a pod's name. */
    static String suffix() {
        var text = new StringBuilder();
        for (int i = 0; i < 5; i++) {
            text.append(ALPHABET.charAt(ThreadLocalRandom.current().nextInt(ALPHABET.length())));
        }
        return text.toString();
    }

    /** A pod from that template, with the owner as its controller. */
    static Pod pod(PodTemplateSpec template, HasMetadata owner, String name) {
        return new PodBuilder().withNewMetadata()
                .withName(name)
                .withNamespace(owner.getMetadata().getNamespace())
                .withLabels(template.getMetadata().getLabels())
                .withAnnotations(template.getMetadata().getAnnotations())
                .withFinalizers(template.getMetadata().getFinalizers())
                .withOwnerReferences(controllerReference(owner))
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
    }

    static OwnerReference controllerReference(HasMetadata owner) {
        return reference(owner).edit().withController(true).withBlockOwnerDeletion(true).build();
    }

    static OwnerReference reference(HasMetadata owner) {
        return new OwnerReferenceBuilder().withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .build();
    }

    /** The part of a pod that its ReplicaSet or StatefulSet depends on. */
    static Object standing(Pod pod) {
        var meta = pod.getMetadata();
        return List.of(meta.getUid(), orEmpty(meta.getLabels()), meta.getOwnerReferences(),
                meta.getDeletionTimestamp() != null, ready(pod), ended(pod));
    }

    static boolean controlledBy(HasMetadata object, HasMetadata owner) {
        return object.getOwnerReferenceFor(owner).map(OwnerReference::getController).orElse(false);
    }

    static boolean ready(Pod pod) {
        return pod.getStatus() != null && pod.getStatus()
                .getConditions()
                .stream()
                .anyMatch(condition -> "Ready".equals(condition.getType()) && "True".equals(condition.getStatus()));
    }

    /** Whether the pod has neither ended nor is being deleted. */
    static boolean active(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null && !ended(pod);
    }

    static boolean ended(Pod pod) {
        var phase = phase(pod);
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    static @Nullable String phase(Pod pod) {
        return pod.getStatus() == null ? null : pod.getStatus().getPhase();
    }

    static <V> Map<String, V> orEmpty(@Nullable Map<String, V> map) {
        return map == null ? Map.of() : map;
    }
}
