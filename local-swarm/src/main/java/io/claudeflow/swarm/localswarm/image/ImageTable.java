package io.claudeflow.swarm.localswarm.image;

import io.claudeflow.swarm.autoscaler.AutoscalerVerticle;
import io.claudeflow.swarm.gateway.ModelGatewayVerticle;
import io.claudeflow.swarm.hivemind.HivemindVerticle;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.process.SearchPath;
import io.claudeflow.swarm.local.kubelet.Image;
import io.claudeflow.swarm.localswarm.image.agent.LocalAgent;
import io.claudeflow.swarm.memory.MemoryGatewayVerticle;
import io.claudeflow.swarm.memory.adapter.hazelcast.member.MemberVerticle;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.neural.NeuralVerticle;
import io.claudeflow.swarm.operator.BackupVerticle;
import io.claudeflow.swarm.operator.shared.identity.Images;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import redis.embedded.core.ExecutableProvider;

/**
 * Maps image names to local programs for the local kubelet: each service of this release as a verticle and a main class, and the
 * servers of the memory backends and of the local language model.
 */
public final class ImageTable {
    private static final String JVM_ARGUMENTS = "/io/claudeflow/swarm/localswarm/jvm.args";
    private static final String LLAMA_SERVER = "llama-server";
    private static final String TEMPORARY_FOLDER = "-Djava.io.tmpdir=";
    private static final String AOT = "-XX:AOT";
    /** Redis runs its background tasks twice a second, not ten times, and waits for no second replica before it copies its few entries to the first. */
    private static final List<String> LOCAL_REDIS = List.of("--hz", "2", "--repl-diskless-sync-delay", "0");

    private ImageTable() {}

    /**
     * The table, by repository.
     *
     * @param programs where to find servers that are not bundled
     * @param unpacked the folder for the servers that are bundled
     * @param arguments of this process: pods in processes of their own get its options for AOT caches and its temporary folder too
     * @param modelAccess the variables with which the neural service finds its models
     */
    public static Map<String, Image> of(LocalAgent agent, SearchPath programs, Path unpacked, List<String> arguments,
            Map<String, String> modelAccess) {
        var jvm = jvmArguments();
        arguments.stream()
                .filter(argument -> argument.startsWith(AOT) || argument.startsWith(TEMPORARY_FOLDER))
                .forEach(jvm::add);
        var agents = new ArrayList<>(jvm);
        agents.addAll(agent.jvmArguments());
        var images = new HashMap<String, Image>(Map.of(
                "claudeflow/swarm-operator",
                new Image.Service(BackupVerticle::orOperator, io.claudeflow.swarm.operator.Main.class.getName(), jvm),
                "claudeflow/swarm-hivemind",
                new Image.Service(HivemindVerticle::new, io.claudeflow.swarm.hivemind.Main.class.getName(), jvm),
                "claudeflow/swarm-memory-gateway",
                new Image.Service(MemoryGatewayVerticle::orSupervisor, io.claudeflow.swarm.memory.Main.class.getName(),
                        jvm),
                MemoryBackend.HAZELCAST.server().repository(),
                new Image.Service(MemberVerticle::new,
                        io.claudeflow.swarm.memory.adapter.hazelcast.member.Main.class.getName(), jvm),
                "claudeflow/swarm-neural",
                new Image.Service(NeuralVerticle::orDownload, io.claudeflow.swarm.neural.Main.class.getName(), jvm,
                        modelAccess, List.of(new Image.Service(ModelGatewayVerticle::new,
                                io.claudeflow.swarm.gateway.Main.class.getName(), jvm))),
                "claudeflow/swarm-autoscaler",
                new Image.Service(AutoscalerVerticle::new, io.claudeflow.swarm.autoscaler.Main.class.getName(),
                        jvm),
                "claudeflow/swarm-agent",
                new Image.Service(agent::verticle, io.claudeflow.swarm.localswarm.image.agent.Main.class.getName(),
                        agents)));
        images.put(Image.repository(Images.LLAMA_SERVER), new Image.Program(LLAMA_SERVER, () -> programs
                .find(LLAMA_SERVER)
                .orElseThrow(() -> new SwarmException(ErrorCode.UNAVAILABLE, "there is no " + LLAMA_SERVER
                        + " on the PATH: install llama.cpp with 'brew install llama.cpp', or unpack a release from"
                        + " https://github.com/ggml-org/llama.cpp/releases and add its folder to the PATH; then start the swarm again")),
                List.of()));
        for (var backend : MemoryBackend.values()) {
            var program = backend.server().program();
            if (program != null) {
                images.put(Image.repository(backend.server().repository()), backend == MemoryBackend.REDIS
                        ? new Image.Program(program, new BundledRedis(unpacked), LOCAL_REDIS)
                        : new Image.Program(program, () -> installed(program, backend, programs), List.of()));
            }
        }
        return images;
    }

    /** The part of a table that keeps data. Without operators, agents and the model gateway, no task begins or goes on. */
    public static Map<String, Image> stores(Map<String, Image> all) {
        var stores = new HashMap<>(all);
        stores.keySet()
                .removeAll(Set.of("claudeflow/swarm-operator", "claudeflow/swarm-agent", "claudeflow/swarm-neural",
                        "claudeflow/swarm-autoscaler", Image.repository(Images.LLAMA_SERVER)));
        return stores;
    }

    /** The Redis from a Maven artifact, extracted at the first start, or again when the file is gone, and moved out of the temporary folder, where a killed swarm would leave it. */
    private static final class BundledRedis implements Supplier<Path> {
        private final Path folder;
        private @Nullable Path file;

        BundledRedis(Path folder) {
            this.folder = folder;
        }

        @Override
        public synchronized Path get() {
            var known = file;
            if (known == null || !Files.exists(known)) {
                known = extract();
                file = known;
            }
            return known;
        }

        private Path extract() {
            try {
                var extracted = ExecutableProvider.newJarResourceProvider().get().toPath();
                var program = Files.move(extracted, Files.createDirectories(folder).resolve("redis-server"),
                        StandardCopyOption.REPLACE_EXISTING);
                Files.delete(extracted.resolveSibling(""));
                // On macOS it needs the OpenSSL of Homebrew.
                var trial = new ProcessBuilder(program.toString(), "--version").redirectErrorStream(true).start();
                var said = trial.inputReader().lines().findFirst().orElse("it does not start");
                if (trial.onExit().join().exitValue() != 0) {
                    throw new IOException(said);
                }
                return program;
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.UNAVAILABLE, "there is no redis-server on the PATH, and the one that"
                        + " comes along cannot be used here (" + e.getMessage()
                        + "); install Redis 6.2 or newer, for example with: brew install redis", e);
            }
        }
    }

    private static Path installed(String program, MemoryBackend backend, SearchPath programs) {
        return programs.find(program)
                .orElseThrow(() -> new SwarmException(ErrorCode.UNAVAILABLE, "there is no " + program
                        + " on the PATH or in KUBEBUILDER_ASSETS: install " + backend.word() + ", for example "
                        + backend.server().tag()));
    }

    /** The launcher's JVM arguments, except those that are only for this process: heap size and log. */
    public static List<String> jvmArguments() {
        try (var in = ImageTable.class.getResourceAsStream(JVM_ARGUMENTS)) {
            if (in == null) {
                throw new IllegalStateException(JVM_ARGUMENTS + " is not in this build");
            }
            var arguments = new ArrayList<String>();
            for (var line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
                if (!line.startsWith("#") && !line.startsWith("-Xm") && !line.startsWith("-Dswarm.log")) {
                    arguments.addAll(List.of(line.split(" +")));
                }
            }
            arguments.removeIf(String::isBlank);
            return arguments;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
