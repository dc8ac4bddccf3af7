package io.claudeflow.swarm.kit.kube;

/** The extension of a kubeconfig by which the embedded API server tells the project's clients about its socket file. */
public final class SocketExtension {
    public static final String NAME = "swarm.claudeflow.io/socket";

    private SocketExtension() {}
}
