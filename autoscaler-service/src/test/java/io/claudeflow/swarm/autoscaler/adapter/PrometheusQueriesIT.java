package io.claudeflow.swarm.autoscaler.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.claudeflow.swarm.autoscaler.metric.Reading;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** With a real Prometheus, where one is installed. */
@Tag("thorough")
@ExtendWith(VertxExtension.class)
class PrometheusQueriesIT {
    private static final String ADDRESS = "127.50.0.1:19090";

    @Test
    void oneNumberIsAValueAndAnythingElseSaysWhyItIsMissing(Vertx vertx, @TempDir Path folder) throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v prometheus").start().waitFor() == 0,
                "no prometheus on the PATH");
        Files.writeString(folder.resolve("empty.yml"), "");
        var server = new ProcessBuilder("prometheus", "--config.file=empty.yml", "--storage.tsdb.path=data",
                "--web.listen-address=" + ADDRESS)
                .directory(folder.toFile())
                .redirectError(folder.resolve("log").toFile())
                .start();
        var queries = new PrometheusQueries(vertx, Outbound.DIRECT, null, (_, _) -> {});
        Function<String, Reading> read = query -> queries.read("http://" + ADDRESS, query).await();
        try {
            Awaitility.await().until(() -> read.apply("vector(1 + 1.5)"), new Reading.Value(2.5)::equals);
            assertEquals(new Reading.Value(3), read.apply("7 % 4"));
            Map.of("nothing", "no result", "0/0", "NaN", "sum(", "parse error",
                    "vector(1) or label_replace(vector(2), 'a', '&', '', '')", "several")
                    .forEach((query, why) -> assertTrue(
                            read.apply(query) instanceof Reading.Missing(var said) && said.contains(why), query));
            server.destroyForcibly().waitFor();
            assertInstanceOf(Reading.Missing.class, read.apply("1"));
        } finally {
            server.destroyForcibly().waitFor();
        }
    }
}
