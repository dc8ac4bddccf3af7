package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the installation script asks of Docker, Podman, kind, k3d and minikube. These programs and kubectl are stand-ins that record their calls. */
class DeployScriptIT {
    private static final String STAND_IN = """
            #!/bin/sh
            echo "${0##*/} $*" >>"$CALLS"
            case "$*" in
              *'--raw /version'*) echo '"major": "1",'; echo '"minor": "34",' ;;
              *current-context*) echo "$CONTEXT" ;;
              *architecture*) echo arm64 ;;
              *labels.minikube*) echo "$PROFILE" ;;
              *containerRuntimeVersion*) echo "${RUNTIME-docker}://1" ;;
              'image ls'*) [ -n "$LOAD_FAILS" ] || cat "$CALLS" ;;
              'context inspect rancher-desktop') exit 1 ;;
              'info --format'*) echo lima-rancher-desktop ;;
              build*) echo "in the context $DOCKER_CONTEXT" >>"$CALLS" ;;
              *status.images*) echo "$IMAGES" ;;
              'get nodes'*) echo "$NODES" ;;
              save*) while [ "$1" != -o ]; do shift; done; : >"$2" ;;
              *'-f -'*) cat >/dev/null ;;
            esac
            """;

    @TempDir
    Path folder;

    private Command.Answer deploy(String variables, String options) {
        return run(variables, "deploy-hivemind-operator.sh " + options);
    }

    private Command.Answer run(String variables, String command) {
        var script = """
                mkdir bin lib licenses; cp -r "$1/deploy" "$1/k8s" "$1/LICENSE" .
                echo --add-opens >lib/jvm.args; touch lib/one.jar licenses/THIRD-PARTY.txt
                for name in kubectl docker podman kind k3d minikube; do echo "$2" >bin/$name; done; chmod +x bin/*
                mkdir snap; cp -r bin snap
                . deploy/images.sh
                PATH=$PWD/bin:$PATH CALLS=$PWD/calls %s deploy/%s 2>&1
                echo "exit $?"; cat calls
                """.formatted(variables, command);
        return new Command(List.of("bash", "-c", script, "bash", LocalSwarm.REPOSITORY.toString(), STAND_IN), Map.of(),
                folder).run();
    }

    @ParameterizedTest
    @CsvSource({"CONTEXT=kind-my-dev, kind load image-archive, --name my-dev",
        "CONTEXT=k3d-dev, k3d image import, --cluster dev",
        "PROFILE=dev, minikube image load, --profile dev",
        "CONTEXT=orbstack, in the context orbstack, --target autoscaler",
        "CONTEXT=colima-dev, in the context colima-dev, --target autoscaler",
        "CONTEXT=rancher-desktop NODES=lima-rancher-desktop, docker build, --target autoscaler",
        "CONTEXT=kind-dev HOME=$PWD/lib PATH=$PWD/snap/bin:$PATH, kind load image-archive, /lib/swarm-images.",
        "CONTEXT=docker-desktop NODES=desktop-worker, docker exec -i desktop-worker ctr, images import -",
        "CONTEXT=docker-desktop NODES=docker-desktop, docker build, --target autoscaler",
        "CONTEXT=kind-dev CONTAINER_ENGINE=podman, podman save --multi-image-archive, kind load"})
    void aLocalClusterGetsImagesForItsNodes(String variables, String call, String ending) {
        deploy(variables, "").inOrder("exit 0", "build --platform linux/arm64", call, ending, "kubectl apply");
    }

    @ParameterizedTest
    @CsvSource({"PROFILE=dev LOAD_FAILS=1, minikube has not loaded",
        "CONTEXT=colima RUNTIME=containerd, colima runs its pods with containerd",
        "CONTEXT=rancher-desktop NODES=other, does not reach the Docker of rancher-desktop"})
    void imagesThatDoNotReachTheNodesStopTheInstallation(String variables, String cause) {
        var calls = deploy(variables, "").inOrder(cause, "exit 2");
        assertFalse(calls.contains("kubectl apply"), calls);
    }

    @ParameterizedTest
    @CsvSource({"SWARM_BASE_IMAGE=cuda, linux/arm64, only on linux/amd64",
        "SWARM_BASE_IMAGE=, linux/amd64, needs a base with CUDA 12 and cuDNN 9"})
    void theImageForGpusRefusesAWrongBase(String variables, String platform, String cause) {
        run(variables, "build-images.sh --platform " + platform + " neural-gpu").inOrder(cause, "exit 2");
    }

    @Test
    void imagesThatTheNodesHaveAreNotBuiltAgain() {
        var calls = deploy("CONTEXT=kind-dev IMAGES=claudeflow/swarm-operator:$release'\"'", "").inOrder("exit 0",
                "kubectl apply");
        assertFalse(calls.contains("docker build"), calls);
    }

    @Test
    void anotherClusterWithoutImagesIsNotChanged() {
        var calls = deploy("CONTEXT=company", "").inOrder("--registry registry.example.com/ai --push", "exit 2");
        assertFalse(calls.contains("kubectl apply"), calls);
    }

    @Test
    void pushingIncludesTheImagesOfOtherMakers() {
        deploy("", "--registry example.com/ai --push").inOrder("exit 0",
                "docker push --quiet example.com/ai/swarm-agent:",
                "docker pull --quiet --platform linux/arm64 docker.io/library/redis:",
                "docker push --quiet example.com/ai/redis:", "kubectl apply");
    }
}
