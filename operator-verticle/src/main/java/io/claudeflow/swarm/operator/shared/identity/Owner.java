package io.claudeflow.swarm.operator.shared.identity;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;

/** Creates and checks owner references. */
public final class Owner {
    private Owner() {}

    /** Reference of an object that {@code owner} controls and that is deleted with it. */
    public static OwnerReference controlledBy(HasMetadata owner) {
        return reference(owner).withController(true).withBlockOwnerDeletion(true).build();
    }

    /** Reference of an object that is deleted with {@code owner} but has another controller. */
    public static OwnerReference goesWith(HasMetadata owner) {
        return reference(owner).build();
    }

    /** Whether {@code owner} is the object's controller, by UID. */
    public static boolean controls(HasMetadata owner, HasMetadata object) {
        return object.getMetadata()
                .getOwnerReferences()
                .stream()
                .anyMatch(ref -> Boolean.TRUE.equals(ref.getController())
                        && ref.getUid().equals(owner.getMetadata().getUid()));
    }

    private static OwnerReferenceBuilder reference(HasMetadata owner) {
        return new OwnerReferenceBuilder().withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid());
    }
}
