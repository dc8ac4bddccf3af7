package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.config.Environment;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** How to start an image without a container engine. */
public sealed interface Image {
    /**
     * One of the swarm's own services.
     *
     * @param verticle     creates its verticle, for {@link Isolation#THREAD}
     * @param mainClass    its main class, for {@link Isolation#PROCESS}
     * @param jvmArguments JVM arguments other than the heap size, for {@link Isolation#PROCESS}
     * @param variables    defaults for the environment of its containers, like the {@code ENV} of an image
     * @param others       further services of the same image; a container starts one of them by naming its main class as the only argument
     */
    record Service(Function<Environment, ServiceVerticle> verticle, String mainClass, List<String> jvmArguments,
            Map<String, String> variables, List<Service> others) implements Image {
        public Service {
            jvmArguments = List.copyOf(jvmArguments);
            variables = Map.copyOf(variables);
            others = List.copyOf(others);
        }

        /** An image that has only one main class. */
        public Service(Function<Environment, ServiceVerticle> verticle, String mainClass, List<String> jvmArguments) {
            this(verticle, mainClass, jvmArguments, Map.of(), List.of());
        }
    }

    /**
     * A program, which always runs as a process. Absolute paths in its arguments are resolved below its mount root, and full names of pods
     * ({@code db-0.db.shop.svc}) are replaced by addresses.
     *
     * @param name    searched on the PATH
     * @param bundled supplies the program when it is not on the PATH; may take some time
     * @param threadArguments additional arguments for {@link Isolation#THREAD}
     */
    record Program(String name, Supplier<Path> bundled, List<String> threadArguments) implements Image {
        public Program {
            threadArguments = List.copyOf(threadArguments);
        }
    }

    /** Whether the image can be started with this container command: none, or the name of its program. */
    default boolean starts(List<String> command) {
        return command.isEmpty() || this instanceof Program program && command.equals(List.of(program.name()));
    }

    /** Returns the variables of a container with the defaults of this image. */
    default Map<String, String> environment(Map<String, String> ofContainer) {
        var all = new HashMap<>(this instanceof Service service ? service.variables() : Map.of());
        all.putAll(ofContainer);
        return all;
    }

    /** Returns the further service of this image whose main class is the container's only argument. */
    default Optional<Service> namedBy(List<String> arguments) {
        return this instanceof Service service
                ? service.others().stream().filter(other -> arguments.equals(List.of(other.mainClass()))).findAny()
                : Optional.empty();
    }

    /** The repository of an image reference {@code host:port/name:tag@sha256:…}, without tag and digest, and for Docker Hub in its short form. */
    static String repository(String reference) {
        var name = reference.replaceFirst("^docker\\.io/(library/)?", "").replaceFirst("@.*", "");
        int tag = name.lastIndexOf(':');
        return tag > name.lastIndexOf('/') ? name.substring(0, tag) : name;
    }
}
