package io.claudeflow.swarm.operator.shared.adapter.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** Result of applying one object. Failures that pass by themselves are exceptions instead. */
public sealed interface ApplyResult<T> {
    /** The object matched the desired state; nothing was written. */
    record Unchanged<T extends HasMetadata>(T object) implements ApplyResult<T> {}

    /** The object was created or changed. */
    record Written<T extends HasMetadata>(T object) implements ApplyResult<T> {}

    /** An object of that name belongs to another owner; it was not touched. */
    record NameTaken<T>() implements ApplyResult<T> {}

    /** The object belongs to an earlier owner of the same name and is deleted with it; after that the new one can be created. */
    record Former<T>() implements ApplyResult<T> {}

    /** Another party, such as cert-manager, creates the object and has not done so yet; no event says when it has. */
    record Awaited<T>(String words) implements ApplyResult<T> {}

    /** The API server refuses the request and will do so until somebody changes the object, a permission or a quota. */
    record Refused<T>(String words) implements ApplyResult<T> {}

    /** The namespace is terminating or gone: nothing can be created in it. */
    record Ending<T>() implements ApplyResult<T> {}

    /** Result for an object that {@code owner} does not control: it belongs to an earlier owner of the same name, or to another one. */
    static <T> ApplyResult<T> taken(HasMetadata owner, HasMetadata object) {
        boolean former = object.getMetadata()
                .getOwnerReferences()
                .stream()
                .anyMatch(
                        ref -> ref.getKind().equals(owner.getKind())
                                && ref.getName().equals(owner.getMetadata().getName()));
        return former ? new Former<>() : new NameTaken<>();
    }

    /** Maps an exception to a result; throws it again when a retry may help. */
    static <T> ApplyResult<T> of(KubernetesClientException failure) {
        if (namespaceEnding(failure)) {
            return new Ending<>();
        }
        return switch (failure.getCode()) {
            case HttpURLConnection.HTTP_BAD_REQUEST, HttpURLConnection.HTTP_FORBIDDEN, 422 ->
                new Refused<>(words(failure));
            default -> throw failure;
        };
    }

    static boolean namespaceEnding(KubernetesClientException failure) {
        var details = failure.getStatus() == null ? null : failure.getStatus().getDetails();
        if (details == null) {
            return false;
        }
        boolean terminating = details.getCauses() != null
                && details.getCauses().stream().anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
        return terminating
                || failure.getCode() == HttpURLConnection.HTTP_NOT_FOUND && "namespaces".equals(details.getKind());
    }

    /** The API server's own message, without the client's description of the request. */
    static String words(KubernetesClientException failure) {
        Status status = failure.getStatus();
        return status == null || status.getMessage() == null
                ? String.valueOf(failure.getMessage())
                : status.getMessage();
    }
}
