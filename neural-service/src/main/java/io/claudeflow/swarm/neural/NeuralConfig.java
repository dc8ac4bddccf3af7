package io.claudeflow.swarm.neural;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.OtlpTracer;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.kit.transfer.S3Storage;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.neural.NeuralVariables;
import io.claudeflow.swarm.neural.adapter.download.ModelHub;
import io.claudeflow.swarm.neural.model.BuiltInModels;
import io.claudeflow.swarm.neural.replication.Replicas;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The service's configuration, from its pod's environment and mounts.
 *
 * @param host the pod's address, to which every port is bound
 * @param data the volume
 * @param syncInterval zero: never
 * @param storage null: {@code s3://} paths name files on the volume
 */
record NeuralConfig(String cluster, String clusterUid, String host, int monitoringPort, Path data, String acceleration,
        boolean training, int ordinal, Duration syncInterval, @Nullable S3Storage storage, Certificates certificates,
        Tracer tracer, TimeoutScale timeoutScale, Outbound outbound, ModelHub hub, boolean onlyRecognition,
        BuiltInModels builtIns) {
    /** Throws ConfigException, which names every problem at once. */
    static NeuralConfig from(Environment environment) {
        var settings = Settings.of(environment.variables(), NeuralVariables.PREFIX);
        var config = new NeuralConfig(settings.text(MeshVariables.CLUSTER), settings.text(MeshVariables.CLUSTER_UID),
                settings.text(MeshVariables.POD_IP), settings.port(MeshVariables.MONITORING_PORT, MeshPorts.MONITORING),
                settings.required(NeuralVariables.DATA, Path.of(""), environment::path),
                settings.text(NeuralVariables.ACCELERATION, "cpu"), settings.flag(NeuralVariables.TRAINING, false),
                settings.optional(MeshVariables.POD_NAME, Replicas.PRIMARY,
                        pod -> Integer.valueOf(pod.substring(pod.lastIndexOf('-') + 1))),
                settings.duration(NeuralVariables.SYNC_INTERVAL, Duration.ZERO),
                S3Storage.from(settings, environment, NeuralVariables.PREFIX, "spec.neural.storage"),
                Certificates.from(settings, environment),
                OtlpTracer.from(settings, "swarm-neural"), TimeoutScale.from(settings),
                Outbound.from(settings, environment), ModelHub.from(settings),
                settings.flag(NeuralVariables.ONLY_RECOGNITION, false),
                new BuiltInModels(settings.text(NeuralVariables.RECOGNITION_MODELS, "")));
        settings.check();
        return config;
    }

    boolean primary() {
        return ordinal == Replicas.PRIMARY;
    }

    boolean gpu() {
        return acceleration.equals("gpu");
    }

    /** Whether browsers get the models too. */
    boolean browser() {
        return acceleration.equals("wasm-simd");
    }
}
