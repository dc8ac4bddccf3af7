package io.claudeflow.swarm.api.v1alpha1;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubeapitest.KubeAPIServerConfigBuilder;
import io.fabric8.kubeapitest.Utils;
import io.fabric8.kubeapitest.binary.OSInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The definitions on old releases of kube-apiserver, which know fewer functions in rules and estimate their cost higher. */
@Tag("kube")
@ParameterizedClass(name = "{0}")
@MethodSource("programs")
@EnabledIfEnvironmentVariable(named = "OLD_KUBE_APISERVERS", matches = ".+", //
        disabledReason = "needs old API servers: set OLD_KUBE_APISERVERS to the paths of kube-apiserver programs,"
                + " separated by colons")
@EnabledIfEnvironmentVariable(named = "KUBEBUILDER_ASSETS", matches = ".+", //
        disabledReason = "needs etcd and kubectl: set KUBEBUILDER_ASSETS to their folder")
@SuppressWarnings("NullAway.Init")
@Tag("thorough")
class OldApiServersIT extends CrdsContract {
    /** The library finds programs in a folder that is named after a version; it does not compare that with the program's. */
    private static final String ANY_VERSION = "1.0.0";
    private static final int START_MILLIS = 300_000;

    @Parameter
    Path program;

    static Stream<Path> programs() {
        return Stream.of(System.getenv("OLD_KUBE_APISERVERS").split(":"))
                .filter(path -> !path.isEmpty())
                .map(Path::of);
    }

    @BeforeParameterizedClassInvocation
    static void startServer(Path program, @TempDir Path folder) throws IOException {
        var assets = Path.of(System.getenv("KUBEBUILDER_ASSETS"));
        var programs = Files.createDirectories(
                folder.resolve("k8s").resolve(ANY_VERSION + Utils.platformSuffix(new OSInfo())));
        link(programs.resolve("kube-apiserver"), program, "OLD_KUBE_APISERVERS");
        link(programs.resolve("etcd"), assets.resolve("etcd"), "KUBEBUILDER_ASSETS");
        link(programs.resolve("kubectl"), assets.resolve("kubectl"), "KUBEBUILDER_ASSETS");
        start(new KubeAPIServer(KubeAPIServerConfigBuilder.anAPIServerConfig()
                .withTestDir(folder.toString())
                .withApiServerVersion(ANY_VERSION)
                .withOfflineMode(true)
                .withStartupTimeout(START_MILLIS)
                .build()));
    }

    private static void link(Path link, Path program, String variable) throws IOException {
        assertTrue(Files.isExecutable(program), program + " is not a program; correct " + variable);
        Files.createSymbolicLink(link, program.toAbsolutePath());
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    static void stopServer() {
        stop();
    }
}
