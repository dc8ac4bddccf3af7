package io.claudeflow.swarm.local.kubelet;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts containers, as processes or in this JVM. */
interface ContainerRuntime {
    /**
     * What to start.
     *
     * @param name        for logs and messages: namespace, pod and container
     * @param image       how to start it
     * @param arguments   the container's args
     * @param environment the complete environment
     * @param mountRoot   the folder that contains the container's mount paths
     * @param folder      the container's own folder, for its working directory and process record
     * @param heapBytes   the size of the Java heap, or 0 for the JVM's default
     * @param log         receives its output
     */
    record Start(String name, Image image, List<String> arguments, Map<String, String> environment, Path mountRoot,
            Path folder, long heapBytes, ContainerLog log) {
        /** The same with further arguments. */
        Start with(List<String> further) {
            return new Start(name, image, Stream.concat(arguments.stream(), further.stream()).toList(), environment,
                    mountRoot, folder, heapBytes, log);
        }
    }

    /**
     * Starts an instance and returns at once.
     *
     * @param onExit called once when it has ended, on any thread
     * @throws io.claudeflow.swarm.kit.error.SwarmException when it cannot be started
     */
    RunningContainer start(Start start, Consumer<Exit> onExit);
}
