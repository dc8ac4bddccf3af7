package io.claudeflow.swarm.arch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The command uses no service. The module local-swarm runs them, and a list says which of their types it may use. */
class CommandEdgesTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root"));
    private static final Path LOCAL_SWARM = ROOT.resolve("local-swarm/src/main/java/io/claudeflow/swarm/localswarm");
    private static final Pattern TYPE_OF_SERVICE = Pattern.compile("io\\.claudeflow\\.swarm\\.((?:"
            + House.SERVICES.stream().map(House.Module::name).collect(Collectors.joining("|"))
            + ")\\.[a-z0-9.]*[A-Z*]\\w*)");

    /** A source file names a type of a service. */
    private record Use(String file, String type) {}

    /** @param files a pattern for paths below the root package of local-swarm */
    private record Allowed(String files, String types, String because) {
        boolean covers(Use use) {
            return use.file().matches(files) && use.type().matches(types);
        }
    }

    private static final List<Allowed> ALLOWED = List.of(
            new Allowed("image/agent/.*", "agent.AgentVerticle", "a local swarm starts agents"),
            new Allowed("image/.*", "(?!agent).*(Verticle|Main)|operator.shared.identity.Images",
                    "each image starts its service"),
            new Allowed("up/.*",
                    "operator.(cluster.MemorySecrets|cluster.adapter.monitoring.BundledMonitoring)",
                    "a local swarm renews the memory's Secrets as the operator makes them, and gives its Prometheus the operator's rules"),
            new Allowed("scaling/.*", "autoscaler.simulation.*|operator.mesh.autoscaling.ScalingPolicies",
                    "the simulator runs the real autoscaler, with the policy that the operator would give it"));

    /** Reads sources, because the use of a constant leaves no dependency in a class file. */
    private static List<Use> uses(Path sources) throws IOException {
        var uses = new ArrayList<Use>();
        try (var files = Files.walk(sources)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                uses.addAll(uses(sources.relativize(file).toString(), Files.readString(file)));
            }
        }
        return uses;
    }

    private static List<Use> uses(String file, String text) {
        return TYPE_OF_SERVICE.matcher(text).results().map(type -> new Use(file, type.group(1))).toList();
    }

    private static List<Use> forbidden(List<Use> uses) {
        return uses.stream().filter(use -> ALLOWED.stream().noneMatch(allowed -> allowed.covers(use))).toList();
    }

    @Test
    void noSourceOfTheCommandNamesAService() throws IOException {
        assertEquals(List.of(), uses(ROOT.resolve("swarm-cli/src")),
                "move what the command shares with a service into a library");
    }

    @Test
    void thePomOfTheCommandNamesNoService() throws IOException {
        var pom = Files.readString(ROOT.resolve("swarm-cli/pom.xml"));

        assertEquals(List.of(), House.SERVICES.stream()
                .filter(service -> pom.contains("<artifactId>" + service.folder() + "</artifactId>"))
                .toList());
    }

    @Test
    void theCommandMayUseNoService() {
        var allowed = House.module("swarm-cli").uses();

        assertEquals(List.of(), House.SERVICES.stream().filter(service -> allowed.contains(service.name())).toList());
    }

    @Test
    void aLocalSwarmUsesOnlyTheListedTypesOfServices() throws IOException {
        assertEquals(List.of(), forbidden(uses(LOCAL_SWARM)),
                "move what local-swarm shares with a service into a library");
    }

    @Test
    void everyEntryIsNeeded() throws IOException {
        var uses = uses(LOCAL_SWARM);

        assertEquals(List.of(), ALLOWED.stream().filter(allowed -> uses.stream().noneMatch(allowed::covers)).toList());
    }

    @Test
    void anyOtherUseOfTheAgentIsFound() {
        assertEquals(List.of(new Use("image/agent/LocalAgent.java", "agent.llm.Prompts")),
                forbidden(uses("image/agent/LocalAgent.java",
                        "import static io.claudeflow.swarm.agent.llm.Prompts.SYSTEM;")));
        assertEquals(List.of(new Use("task/TaskCommand.java", "agent.AgentVerticle")),
                forbidden(uses("task/TaskCommand.java", "new io.claudeflow.swarm.agent.AgentVerticle()")));
    }
}
