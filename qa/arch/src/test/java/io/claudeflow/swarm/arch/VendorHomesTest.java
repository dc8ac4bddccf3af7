package io.claudeflow.swarm.arch;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Vendor types live in few places, so that one can be replaced, and so that nobody leans on what we do not promise. */
class VendorHomesTest {
    /**
     * A vendor and where its types may be named.
     *
     * @param types   packages of the vendor
     * @param homes   packages of ours
     * @param because the reason
     */
    record Home(List<String> types, List<String> homes, String because) {
        ArchRule rule() {
            return noClasses().that()
                    .resideOutsideOfPackages(homes.toArray(String[]::new))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(types.toArray(String[]::new))
                    .because(because);
        }
    }

    static List<Home> homes() {
        return List.of(
                new Home(List.of("com.hazelcast.."), List.of("..kit.cluster", "..memory.adapter.hazelcast.."),
                        "the bus holds no truth: Hazelcast's maps are for a memory, in a cluster of its own"),
                new Home(List.of("io.vertx.spi.cluster.."), List.of("..kit.cluster"),
                        "a process joins the bus in one place"),
                new Home(List.of("io.vertx.core.shareddata.."), List.of("..kit.cluster"),
                        "the bus holds no truth: no cluster-wide locks, counters or maps"),
                new Home(List.of("io.vertx.core.eventbus.."), List.of("..kit.bus", "..kit.cluster"),
                        "the bus is spoken to through typed channels"),
                new Home(List.of("io.opentelemetry.."), List.of("..kit.trace"), "spans are declared in our own words"),
                new Home(List.of("org.eclipse.jgit..", "org.apache.commons.compress.."),
                        List.of("..workspace.files", "..forges.adapter"),
                        "archives and patches are made in one place, and commits in another"),
                new Home(List.of("org.apache.tika.."), List.of("..documents.convert..", "..documents.text"),
                        "its parsers run in the converter, and its detector of encodings is called in one place"),
                new Home(List.of("org.apache.pdfbox..", "org.apache.james..", "com.drew..", "net.coobird.."),
                        List.of("..documents.convert.."),
                        "a parser that fails must not take an agent with it"),
                new Home(List.of("org.apache.poi.."),
                        List.of("..documents.convert", "..documents.sheet", "..tables.xlsx"),
                        "workbooks are read and written in one place"),
                new Home(List.of("org.bouncycastle.."), List.of("..kit.pki"), "certificates are made in one place"),
                new Home(List.of("io.micrometer..", "io.prometheus.."), List.of("..kit.metrics"),
                        "names of metrics are served to the letter"),
                new Home(List.of("ch.qos.logback.."), List.of("..kit.log", "..swarm.local..", "..swarm.localswarm.."),
                        "services log through SLF4J; who hosts several pods in a JVM sorts their lines"),
                new Home(List.of("org.apache.ratis.."), List.of("..hivemind.adapter.raft.."),
                        "the ledger knows no consensus library"),
                new Home(List.of("io.vertx.redis.."), List.of("..memory.adapter.redis.."),
                        "the shared memory means the same whatever keeps it"),
                new Home(List.of("..memory.adapter.etcd.v3.."), List.of("..memory.adapter.etcd.."),
                        "the shared memory means the same whatever keeps it"),
                new Home(List.of("com.github.luben.."), List.of("..memory.adapter.encoding.."),
                        "the shared memory means the same however values are compressed"),
                new Home(List.of("ai.onnxruntime..", "ai.djl.."),
                        List.of("..neural.adapter.onnx..", "..benchmarks.."), "native memory is freed in one place"),
                new Home(List.of("software.amazon.."), List.of("..kit.transfer", "..neural.adapter.download"),
                        "a model or a backup is a file, wherever it is kept"),
                new Home(List.of("io.javaoperatorsdk.."), List.of("..operator..", "..swarm.api.."),
                        "only the operator reconciles"),
                new Home(List.of("io.fabric8.."),
                        List.of("..kit.kube", "..swarm.api..", "..swarm.spec..", "..operator..",
                                "..swarm.local..", "..swarm.localswarm..", "..swarm.client.kube"),
                        "hive-mind and agents have no Kubernetes client"),
                new Home(List.of("io.modelcontextprotocol.."), List.of("..gateway.adapter.mcp", "..cli.mcp"),
                        "a tool is the same in every revision of the protocol"),
                new Home(List.of("dev.cel.."), List.of("..swarm.local..", "..hivemind.adapter.cel.."),
                        "only the local API evaluates rules, and the hive-mind the conditions of subtasks"),
                new Home(List.of("info.picocli..", "picocli.."), List.of("..swarm.cli.."),
                        "only the command line reads arguments"));
    }

    @ParameterizedTest
    @MethodSource("homes")
    void aVendorsTypesStayAtHome(Home home) {
        home.rule().check(House.CLASSES);
    }

    @Test
    void contractsHoldNoJson() {
        noClasses().that()
                .resideInAPackage(House.module("libs/mesh-api").packages())
                .and(House.WRITTEN_BY_US)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.vertx.core.json..", "com.fasterxml.jackson..")
                .because("contracts are records; JSON is written by adapters")
                .check(House.CLASSES);
    }
}
