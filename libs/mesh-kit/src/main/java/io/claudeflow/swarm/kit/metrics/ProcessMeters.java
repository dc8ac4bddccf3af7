package io.claudeflow.swarm.kit.metrics;

import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.micrometer.Label;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.util.EnumSet;
import java.util.List;

/** Micrometer's meters of the JVM and of Vert.x. They belong to the process, so pods that share a JVM all report the same ones. */
public final class ProcessMeters {
    private static final int MAX_ADDRESSES = 100;
    private static final PrometheusMeterRegistry REGISTRY = registry();
    private static boolean jvmBound;

    private ProcessMeters() {}

    /**
     * A builder of a Vert.x instance that measures its event bus, servers, clients and pools. No label has values that a client chooses:
     * requests are counted by route, and neither by path nor by method.
     */
    public static VertxBuilder measured(VertxOptions options) {
        var metrics = new MicrometerMetricsOptions().setEnabled(true)
                .setLabels(
                        EnumSet.of(Label.HTTP_ROUTE, Label.HTTP_CODE, Label.EB_ADDRESS, Label.EB_SIDE, Label.EB_FAILURE,
                                Label.POOL_TYPE, Label.POOL_NAME));
        return Vertx.builder()
                .with(options.setMetricsOptions(metrics))
                .withMetrics(new MicrometerMetricsFactory(REGISTRY));
    }

    private static PrometheusMeterRegistry registry() {
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        registry.config()
                .meterFilter(MeterFilter.maximumAllowableTags(MetricsDomain.EVENT_BUS.getPrefix(),
                        Label.EB_ADDRESS.toString(),
                        MAX_ADDRESSES, MeterFilter.deny()))
                // Pools of connections are named after their server or at random; only pools of threads have fixed names.
                .meterFilter(MeterFilter.replaceTagValues(Label.POOL_NAME.toString(),
                        name -> name.startsWith("vert.x-") ? name : "connections"));
        return registry;
    }

    /** Binds the JVM's meters at the first call, so that they do not slow down the start. */
    static synchronized String scrape() {
        if (!jvmBound) {
            jvmBound = true;
            List.of(new JvmGcMetrics(), new JvmMemoryMetrics(), new JvmThreadMetrics(), new ProcessorMetrics(),
                    new UptimeMetrics(), new FileDescriptorMetrics()).forEach(meters -> meters.bindTo(REGISTRY));
        }
        return REGISTRY.scrape();
    }
}
