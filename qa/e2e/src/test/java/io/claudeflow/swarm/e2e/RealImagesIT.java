package io.claudeflow.swarm.e2e;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.parallel.Isolated;

/** The images as .ci/cluster builds and pushes them, and a user's images without an agent, under the Pod Security level restricted. */
@EnabledIfEnvironmentVariable(named = RealCluster.KUBECONFIG, matches = ".+", disabledReason = "SWARM_TEST_CLUSTER names no kubeconfig of a real cluster (CONTRIBUTING.md)")
@Isolated("installs the operator")
class RealImagesIT {
    private static final String FUNCTIONS = """
            exec 2>&1; cd "$(mktemp -d)"
            k() { kubectl -n images "$@"; }
            create() { swarm apply -n images "${@:4}" -f - <<<"{apiVersion: swarm.claudeflow.io/v1alpha1, kind: $1, metadata: {name: $2}, spec: {$3}}"; }
            ended() {
              k wait --for=jsonpath='{.status.finishedAt}' "swarmtask/$1" --timeout=3m || k get pods
              k get swarmtask "$1" -o 'jsonpath={.status.phase}: {.status.message} {.status.result}{"\\n"}'
            }
            template() { k patch swarmcluster images --type merge -p "spec: {agentTemplate: $1}"; }
            says() { for _ in $(seq 90); do k get "$1" -o 'jsonpath={.status.conditions[*].message}' | grep "$2" && return; sleep 1; done; k get pods; }
            """;

    private static void prints(String script, String... parts) {
        RealCluster.bashWithSwarm(FUNCTIONS + script).inOrder(parts);
    }

    @BeforeAll
    static void start() {
        RealCluster.bash("./deploy/deploy-hivemind-operator.sh").ok();
        prints("""
                kubectl delete swarmclusters --all --all-namespaces # they would leave no room on the node
                kubectl create namespace images
                kubectl label namespace images pod-security.kubernetes.io/enforce=restricted
                create SwarmCluster images 'topology: mesh, replicas: 1, hiveMind: {replicas: 1}, memory: {persistence: true}'
                k wait --for=condition=Ready swarmcluster/images --timeout=4m
                """,
                "condition met");
    }

    @AfterAll
    static void stop() {
        RealCluster.bash("kubectl delete namespace images --wait=false").ok();
    }

    @Test
    void theAgentsImageHasItsToolsAndItsClassCache() {
        prints("""
                printf '#!/usr/bin/env python3\\nprint("python", 6 * 7)\\n' >plain.py
                printf '#!/usr/bin/env -S uv run --script\\nprint("uv", 6 * 7)\\n' >packages.py
                echo 'type curl jq git >/dev/null && redis-cli -h images-memory ping && grep -om 1 /app/swarm.aot /proc/1/maps' >tools.sh
                for script in plain.py packages.py tools.sh; do swarm task submit -n images --wait $script; done
                kubectl -n swarm-system get pods -o 'jsonpath={..imageID}' # names the registry that it was pulled from
                """,
                "python 42", "uv 42", "PONG", "/app/swarm.aot", ":5000/swarm-operator@sha256:");
    }

    /** All images have the layers that this checks in the agent's, except that those of Redis and etcd have no folder /app. */
    @Test
    void theImagesHaveTheLicencesOfWhatTheyBundle() {
        prints("""
                swarm task submit -n images --wait - <<'END'
                set -e; cd /app
                listed=$(sed -nE 's/^[^ :]+:([^ :]+):([^ :]+) .*/\\1-\\2/p' licenses/THIRD-PARTY.txt)
                echo "unlisted: [$(grep -L META-INF/maven/io.claudeflow.swarm/ libs/*.jar | grep -vF "$listed")]"
                ls LICENSE licenses/texts/Apache-2.0.txt licenses/jars/onnxruntime-*/ThirdPartyNotices.txt licenses/notices/io.netty.txt >/dev/null
                ls -L /opt/java/openjdk/legal/java.base/LICENSE /usr/share/doc/{busybox-static,git,redis-server}/copyright >/dev/null
                ls /usr/local/lib/python3*/dist-packages/uv-*.dist-info/licenses/LICENSE-MIT >/dev/null
                echo "all files are there"
                END
                """,
                "unlisted: []", "all files are there");
    }

    @Test
    void theResumableExampleRuns() {
        prints("k apply -f " + LocalSwarm.REPOSITORY
                + "/examples/long-running-analysis-task.yaml; ended long-running-analysis", "Completed:");
    }

    @Test
    void anImageWithoutJavaRunsAsAnAgentAndAsAJob() {
        prints("""
                trap 'k delete swarmagent own; template null' EXIT
                k create secret generic word --from-literal=word=open-sesame
                echo grüße >in.txt
                create SwarmAgent own 'type: tester, clusterRef: images, image: "local/debian:12"'
                says swarmagent/own injectAgent
                template '{injectAgent: true}'
                work='task: "! type java && swarm-agent progress 50 half && cat in.txt in.txt >out.txt && echo $WORD", artifacts: [out.txt],
                  environment: [{name: WORD, valueFrom: {secretKeyRef: {name: word, key: word}}}]'
                create SwarmTask agent "$work, agentType: tester" --input in.txt
                create SwarmTask job "$work, executorImage: 'local/debian:12', executorRuntime: inject" --input in.txt
                for task in agent job; do ended $task; (mkdir $task; cd $task; swarm task download -n images $task; find . -name out.txt -exec cat {} +); done
                """,
                "set spec.agentTemplate.injectAgent", "Completed:", "***", "grüße\ngrüße", "Completed:", "***",
                "grüße\ngrüße");
    }

    @Test
    void aScriptInAnImageWithoutTheAgentHasItsLogAsItsResult() {
        prints("""
                create SwarmTask logged "task: echo result, executorImage: 'local/busybox:1'"
                ended logged
                k get swarmtask logged -o 'jsonpath=[{.status.result}]'
                """,
                "Completed:", "[result]");
    }

    /** If Kubernetes waited for half of the gateway's grace period, the namespace would stay for up to five minutes. */
    @Test
    void aModelGatewayDoesNotHoldUpTheDeletionOfItsNamespace() {
        prints("""
                k() { kubectl -n short-lived "$@"; }
                kubectl create namespace short-lived
                k apply -f - <<<"{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: idle}, spec: {topology: mesh,
                  replicas: 1, hiveMind: {replicas: 1}, neural: {enabled: false}, agentTemplate: {llm: {endpoint: 'http://127.0.0.1:1/v1', model: none}}}}"
                k wait --for=create deployment/idle-model-gateway --timeout=2m
                k rollout status deployment/idle-model-gateway --timeout=4m
                SECONDS=0
                kubectl delete namespace short-lived --timeout=90s && echo "gone after $SECONDS s"
                """,
                "successfully rolled out", "gone after");
    }

    @Test
    void anImageWithoutGlibcIsNamedAsTheCause() {
        prints("""
                trap 'k delete swarmagent small; template null' EXIT
                template '{injectAgent: true}'
                create SwarmAgent small 'type: tester, clusterRef: images, image: "local/busybox:1"'
                create SwarmTask small "task: ls, retries: {limit: 0}, executorImage: 'local/busybox:1', executorRuntime: inject"
                says swarmagent/small glibc
                ended small
                """,
                "it has no glibc", "Failed:", "it has no glibc");
    }
}
