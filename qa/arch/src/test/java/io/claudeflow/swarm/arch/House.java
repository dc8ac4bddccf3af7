package io.claudeflow.swarm.arch;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Every module of the product with its root package and what it may depend on, and all their classes, imported once. */
final class House {
    static final String ROOT = "io.claudeflow.swarm";

    /**
     * A module.
     *
     * @param folder   its folder
     * @param name     its package below the root package; no other module has classes there
     * @param uses     the names of the modules that it may depend on
     * @param atLeast  a number of classes below which the import has gone wrong
     */
    record Module(String folder, String name, Set<String> uses, int atLeast) {
        String packages() {
            return ROOT + "." + name + "..";
        }

        @Override
        public String toString() {
            return folder;
        }
    }

    static final List<Module> MODULES = List.of(
            new Module("libs/swarm-api", "api", Set.of(), 40),
            new Module("libs/mesh-kit", "kit", Set.of(), 40),
            new Module("libs/mesh-api", "mesh", Set.of("kit"), 60),
            new Module("libs/task-json", "taskjson", Set.of("kit", "mesh"), 3),
            new Module("libs/swarm-spec", "spec", Set.of("api", "kit", "mesh"), 2),
            new Module("libs/voting", "voting", Set.of("kit", "mesh"), 15),
            new Module("libs/workspace", "workspace", Set.of("kit"), 30),
            new Module("libs/documents", "documents", Set.of("kit", "workspace"), 30),
            new Module("libs/tables", "tables", Set.of("kit", "documents"), 30),
            new Module("libs/sandbox", "sandbox", Set.of("kit", "workspace"), 15),
            new Module("libs/forges", "forges", Set.of("kit"), 20),
            new Module("libs/swarm-client", "client", Set.of("api", "kit", "mesh", "voting", "taskjson", "workspace"),
                    50),
            new Module("libs/jobs", "jobs",
                    Set.of("api", "kit", "mesh", "taskjson", "workspace", "documents", "tables", "forges", "client",
                            "spec"),
                    15),
            new Module("hivemind-service", "hivemind", Set.of("kit", "mesh", "taskjson", "voting"), 60),
            new Module("memory-gateway", "memory", Set.of("kit", "mesh"), 30),
            new Module("model-gateway", "gateway", Set.of("kit", "mesh"), 20),
            new Module("neural-service", "neural", Set.of("kit", "mesh"), 30),
            new Module("autoscaler-service", "autoscaler", Set.of("kit", "mesh"), 20),
            new Module("agent-runtime", "agent", Set.of("kit", "mesh", "taskjson", "workspace", "documents", "sandbox"),
                    30),
            new Module("operator-verticle", "operator",
                    Set.of("kit", "mesh", "api", "spec", "taskjson", "forges", "workspace"), 50),
            new Module("local-cluster", "local", Set.of("kit"), 100),
            // The one module that depends on every service: it hands the table of images to the kubelet.
            new Module("local-swarm", "localswarm",
                    Set.of("api", "kit", "mesh", "tables", "client", "jobs", "local", "hivemind", "memory", "gateway",
                            "neural", "autoscaler", "agent", "operator"),
                    30),
            new Module("swarm-cli", "cli",
                    Set.of("api", "kit", "mesh", "spec", "taskjson", "workspace", "documents", "tables",
                            "forges", "client", "jobs", "local", "localswarm"),
                    50),
            new Module("benchmarks", "benchmarks",
                    Set.of("kit", "mesh", "hivemind", "memory", "neural", "autoscaler", "documents", "workspace"), 8));

    /** The modules that run in pods. */
    static final List<Module> SERVICES = Stream
            .of("hivemind-service", "memory-gateway", "model-gateway", "neural-service", "autoscaler-service",
                    "agent-runtime", "operator-verticle")
            .map(House::module)
            .toList();

    static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/io/claudeflow/swarm/arch/"))
            .importPackages(ROOT);

    /** Messages and stubs that protoc wrote; their names and imports are not ours. */
    static final DescribedPredicate<JavaClass> WRITTEN_BY_US = new DescribedPredicate<>("written by us") {
        @Override
        public boolean test(JavaClass type) {
            return !type.getPackageName().matches(".*\\.v[0-9]+");
        }
    };

    private House() {}

    static Module module(String folder) {
        return MODULES.stream().filter(module -> module.folder().equals(folder)).findFirst().orElseThrow();
    }
}
