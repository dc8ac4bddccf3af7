package io.claudeflow.swarm.e2e;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.parallel.Isolated;

/** The image of k8s/images/executor in Jobs, under the Pod Security level restricted. Its tools reach only servers of the test. */
@EnabledIfEnvironmentVariable(named = "SWARM_TEST_CLOUD_IMAGE", matches = ".+", disabledReason = ".ci/full cloud builds the image")
@Isolated("installs the operator")
class RealCloudImageIT {
    private static final String FUNCTIONS = """
            exec 2>&1
            k() { kubectl -n cloud "$@"; }
            job() { # NAME SCRIPT [VARIABLES]
              python3 -c 'import json, sys; print(sys.stdin.read().replace("SCRIPT", json.dumps(sys.argv[1])))' "$2" <<END | k apply -f -
            apiVersion: swarm.claudeflow.io/v1alpha1
            kind: SwarmTask
            metadata: {name: $1}
            spec:
              executorImage: $SWARM_TEST_CLOUD_IMAGE
              executorRuntime: agent
              retries: {limit: 0}
              task: SCRIPT
              environment: [${3-} {name: CHECKPOINT_DISABLE, value: "1"}, {name: AWS_EC2_METADATA_DISABLED, value: "true"},
                {name: AZURE_CORE_COLLECT_TELEMETRY, value: "false"}, {name: CLOUDSDK_CORE_CHECK_GCE_METADATA, value: "false"},
                {name: CLOUDSDK_CORE_DISABLE_USAGE_REPORTING, value: "true"}, {name: CLOUDSDK_COMPONENT_MANAGER_DISABLE_UPDATE_CHECK, value: "true"}]
            END
              swarm task wait -n cloud --wait-timeout 8m "$1" || { swarm task logs -n cloud "$1"; k get pods; return 1; }
            }
            """;

    private static void prints(String script, String... parts) {
        RealCluster.bashWithSwarm(FUNCTIONS + script).ok().inOrder(parts);
    }

    @BeforeAll
    static void start() {
        RealCluster.bash("./deploy/deploy-hivemind-operator.sh").ok();
        prints("""
                kubectl create namespace cloud
                kubectl create namespace cloud-staging
                kubectl label namespace cloud pod-security.kubernetes.io/enforce=restricted
                kubectl -n cloud-staging create role deployer --verb=get,create,patch --resource=configmaps
                kubectl -n cloud-staging create rolebinding deployer --role=deployer --serviceaccount=cloud:cloud-job
                k apply -f - <<<'{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: cloud}, spec: {topology: mesh,
                  replicas: 1, hiveMind: {replicas: 1}, memory: {replication: 1}, kubernetesAccess: {jobs: true}}}'
                k wait --for=condition=Ready swarmcluster/cloud --timeout=4m
                """,
                "condition met");
    }

    @AfterAll
    static void stop() {
        RealCluster.bash("kubectl delete namespace cloud cloud-staging --wait=false").ok();
    }

    @Test
    void eachToolRuns() {
        prints("""
                job tools 'set -e
                  kubectl version --client
                  helm create chart >/dev/null && helm template chart | grep -m 1 "kind: Deployment" && helm version --short
                  terraform version
                  gcloud version && gcloud config set project demo && gcloud config get project
                  aws --version
                  az version && az cloud list --query "[0].name" -o tsv
                  docker --version
                  command -v python3'
                """,
                "Client Version: v1.", "kind: Deployment", "v3.", "Terraform v1.", "Google Cloud SDK", "demo",
                "aws-cli/2.",
                "azure-cli", "AzureCloud", "Docker version", "/usr/bin/python3");
    }

    @Test
    void aTaskDeploysWithTerraformAwsAndKubectl() {
        prints("""
                data=$(mktemp -d) s3=$SWARM_TEST_HOST:19000
                MINIO_ROOT_USER=admin MINIO_ROOT_PASSWORD=admin-password MINIO_BROWSER=off MINIO_UPDATE=off \\
                  minio server --quiet --address "$s3" "$data" >/dev/null 2>&1 &
                trap "kill -9 $!; rm -rf '$data'" EXIT
                curl -sSf --retry 30 --retry-delay 1 --retry-all-errors "http://$s3/minio/health/ready"
                k create secret generic aws --from-literal=key=admin-password
                job deploy "$(cat qa/e2e/src/test/resources/cloud-task.sh)" "{name: AWS_ENDPOINT_URL_S3, value: 'http://$s3'},
                    {name: AWS_ACCESS_KEY_ID, value: admin}, {name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: aws, key: key}}},"
                kubectl -n cloud-staging get configmap settings -o 'jsonpath=in Kubernetes: {.data.bucket}{"\\n"}'
                (cd "$data" && ls -d made-by-terraform state/terraform.tfstate)
                """,
                "Apply complete! Resources: 1 added", "configmap/settings created", "in Kubernetes: made-by-terraform",
                "made-by-terraform\nstate/terraform.tfstate");
    }
}
