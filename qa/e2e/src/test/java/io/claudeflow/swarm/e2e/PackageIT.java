package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package runs the README's example outside the checkout, from a read-only folder with a space in its path, with only Java. */
class PackageIT {
    private static final Pattern LINK = Pattern.compile("(?<!\\[)]\\(([^):#\\s]+)[)#]");

    @TempDir
    Path folder;

    @BeforeEach
    void unpack() {
        assumeTrue(!Boolean.getBoolean("assembly.skipAssembly") && System.getProperty("quick") == null,
                "this build makes no package");
        bash("mkdir 'my programs' home; tar -xzf \"$1\" -C 'my programs' --strip-components 1");
    }

    private Command.Answer bash(String script) {
        return new Command(
                List.of("bash", "-ec", script, "bash", System.getProperty("package.file"),
                        LocalSwarm.REPOSITORY.toString()),
                Map.of("JAVA_HOME", System.getProperty("java.home"), "NO_COLOR", "1", "HOME",
                        folder.resolve("home").toString(), "XDG_CACHE_HOME", "", "XDG_STATE_HOME", "", "KUBECONFIG", "",
                        "SWARM_AOT", "off"),
                folder)
                .run(Duration.ofMinutes(10), "")
                .ok();
    }

    @Test
    void itRunsASwarmAndATask() throws IOException {
        var script = """
                chmod -R a-w 'my programs'
                touch unpacked
                cd 'my programs'
                trap './swarm down; chmod -R u+w .' EXIT
                ./swarm version
                ./swarm up --detach -f examples/hivemind-cluster.yaml
                ./swarm task submit --wait -- bash -c 'swarm-agent progress 50 half && head -n 1 README.md'
                %s
                XDG_CACHE_HOME=/dev/null ./swarm get swarmclusters
                test -x deploy/deploy-hivemind-operator.sh
                ls k8s/helm/swarm-operator/crds/ docs/images
                # Root could write here in spite of the permissions.
                echo "changed: [$(find . -newer ../unpacked)]"
                """;
        try (var provider = new ScriptedProvider()) {
            provider.model = ExampleModel::reply;
            // A copy of a read-only folder is read-only too.
            var fix = "export KEY=" + ScriptedProvider.KEY + "\n" + Walkthrough.blocks("README.md")
                    .getFirst()
                    .text()
                    .replace("~/shop", "../shop")
                    .replace("swarm fix", "chmod -R u+w . && swarm fix")
                    .replace(Walkthrough.MODEL, "scripted --key-env KEY --endpoint " + provider.endpoint())
                    + "cat ../shop/cart.py";
            assertTrue(fix.contains("--model scripted "), fix);
            boolean possible = bash("python3 -V && bwrap --ro-bind / / echo works || true").out().contains("works");
            if (!possible) {
                System.err.println("the README's first task is skipped, because it needs python3 and bubblewrap");
            }
            bash(script.formatted(possible ? fix : "")).inOrder("# Swarm Operator\n",
                    possible ? "    return price * quantity" : "", "research-swarm ", "swarmclusters.yaml",
                    "changed: []");
        }
    }

    @Test
    void everyLinkLeadsToAFileOfThePackage() throws IOException {
        var dead = new ArrayList<String>();
        try (var files = Files.walk(folder)) {
            for (var page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                LINK.matcher(Files.readString(page))
                        .results()
                        .filter(link -> !Files.exists(page.resolveSibling(link.group(1))))
                        .forEach(link -> dead.add(folder.relativize(page) + ": " + link.group(1)));
            }
        }
        assertEquals(List.of(), dead);
    }

    @Test
    void everyBundledLibraryHasItsLicenceAndItsNotices() throws IOException {
        assertEquals(List.of(), new BundledLicenses(folder.resolve("my programs")).gaps());
        // The build cannot find these, because they are inside the project's own jars.
        bash("cd 'my programs'; cat LICENSE; grep -E '^(info.picocli:picocli:[0-9]|ONNX Runtime Web)' licenses/THIRD-PARTY.txt")
                .inOrder("MIT License", "picocli", "ONNX Runtime Web");
    }

    @Test
    @Tag("thorough")
    void aShortUseGetsTheClassCaches() {
        bash("""
                unset SWARM_AOT; cd 'my programs'
                ./swarm up --detach
                until pgrep -f "AOT.*$HOME" >/dev/null; do sleep 1; done
                ./swarm down
                while pgrep -f "java.*$HOME" >/dev/null; do sleep 1; done
                while [ -e ~/.cache/swarm/*/training-1/swarm ]; do sleep 1; done
                ls ~/.cache/swarm/*
                echo "failed: [$(grep -h 'exit code' ~/.cache/swarm/*/training-1/log)]"
                """).inOrder("-client.aot", "-converter.aot", "-up.aot", "failed: []");
    }

    /** Like a Mac, it binds only aliases of the loopback address, and has no setsid. Needs a C compiler. */
    @Test
    @Tag("thorough")
    void withTheRulesOfMacOsOneCommandIsEnoughForManyJobs() {
        bash("""
                cc -shared -fPIC -o bind.so "$2/qa/e2e/src/test/resources/macos-bind.c"
                mkdir aliases bin; ln -s /usr/bin/* bin; rm -f bin/{setsid,sudo,ifconfig}
                export LD_PRELOAD=$PWD/bind.so LOOPBACK_ALIASES=$PWD/aliases PATH=$PWD/bin
                sudo() { "$@"; }; ifconfig() { touch "$LOOPBACK_ALIASES/$3"; }; export -f ifconfig
                cd 'my programs'; trap './swarm down' EXIT
                eval "$(./swarm up --detach -f examples/hivemind-cluster.yaml 2>&1 | grep -om 1 'sudo .*')"
                echo "aliases: $(ls ../aliases | wc -l)"
                ./swarm up --detach -f examples/hivemind-cluster.yaml
                for n in $(seq 150); do
                  echo "--- {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, metadata: {name: job-$n}, spec: {execution: job, task: echo}}"
                done | ./swarm apply -f - >/dev/null
                until [ "$(./swarm get swarmtasks | grep -cE 'Completed|Failed')" = 150 ]; do sleep 5; done
                ./swarm status
                """)
                .inOrder("aliases: 300", "150 Completed");
    }
}
