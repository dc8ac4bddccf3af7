package io.claudeflow.swarm.mesh.environment;

import java.util.LinkedHashMap;
import java.util.Map;

/** Labels and annotations of all objects that the operators create, and selectors for them. */
public final class Labels {
    /** Short label for people, as in {@code kubectl get pods -l component=hivemind}. */
    public static final String COMPONENT = "component";
    /** The SwarmCluster's name. */
    public static final String CLUSTER = "swarm.claudeflow.io/cluster";
    /** With the value true, on a SwarmCluster: beside one other cluster, it takes only the resources that name it. */
    public static final String FALLBACK = "swarm.claudeflow.io/fallback";
    /** On pods that are members of the bus: the SwarmCluster's name. */
    public static final String MESH = "swarm.claudeflow.io/mesh";
    /** An agent's type. */
    public static final String TYPE = "swarm.claudeflow.io/type";
    /** On agents that the cluster operator created: they count towards the cluster's replicas. */
    public static final String COUNTED = "swarm.claudeflow.io/counted";
    /** Annotation of an agent's Pod: digest of its spec; another digest means that the Pod has to be replaced. */
    public static final String POD_DIGEST = "swarm.claudeflow.io/pod-digest";

    /** Annotation of pods that are members of the bus: fingerprint of the CA certificates that they trust. */
    public static final String AUTHORITIES = "swarm.claudeflow.io/authorities";
    /** Annotation of pods that are members of the bus: serial number of the certificate that replaced their first one. */
    public static final String CERTIFICATE = "swarm.claudeflow.io/certificate";

    /** Annotation of the pods of services, and of Jobs: the release whose operator has made them. */
    public static final String RELEASE = "swarm.claudeflow.io/release";
    /** Annotation of the memory backend's StatefulSet: the number of copies of each entry that it was created for. */
    public static final String COPIES = "swarm.claudeflow.io/copies";
    /** Annotation of a Deployment or StatefulSet: the number of pods that the operator has last computed for it. */
    public static final String REPLICAS = "swarm.claudeflow.io/replicas";
    /** Selects agents by their {@code cognitivePattern} in an {@code agentSelector}. */
    public static final String COGNITIVE_PATTERN = "swarm.claudeflow.io/cognitive-pattern";

    /** On pods of agents and Jobs that must share a node, because they share a ReadWriteOnce volume: the SwarmCluster's name. */
    public static final String VOLUMES = "swarm.claudeflow.io/volumes";
    /** On a SwarmTask: whose turns it takes in the scheduler, instead of those of its person. */
    public static final String SUBMITTER = "swarm.claudeflow.io/submitter";

    /** On the Jobs of tasks and their pods: the SwarmTask's UID. */
    public static final String TASK = "swarm.claudeflow.io/task";
    /** Annotations of a Job and its pods: the attempt that they belong to. */
    public static final String TASK_NAME = "swarm.claudeflow.io/task-name";
    public static final String STEP_LABEL = "swarm.claudeflow.io/step-label";
    public static final String STEP_PATH = "swarm.claudeflow.io/step-path";
    public static final String ATTEMPT = "swarm.claudeflow.io/attempt";

    public static final String NAME = "app.kubernetes.io/name";
    public static final String INSTANCE = "app.kubernetes.io/instance";
    public static final String PART_OF = "app.kubernetes.io/part-of";
    public static final String APP_COMPONENT = "app.kubernetes.io/component";
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    /** Value of {@link #MANAGED_BY} on objects of the cluster operator. */
    public static final String CLUSTER_OPERATOR = "swarm-operator";
    /** Value of {@link #MANAGED_BY} on objects of a mesh operator. */
    public static final String MESH_OPERATOR = "swarm-mesh-operator";

    public static final String HIVEMIND = "hivemind";
    public static final String MEMORY = "memory";
    public static final String MEMORY_GATEWAY = "memory-gateway";
    public static final String NEURAL = "neural";
    public static final String MODEL_GATEWAY = "model-gateway";
    public static final String LLM = "llm";
    public static final String AUTOSCALER = "autoscaler";
    public static final String BACKUP = "backup";
    public static final String OPERATOR = "operator";
    public static final String AGENT = "agent";
    public static final String JOB = "job";
    /** Component of the pods that start each new image once before an upgrade. */
    public static final String TRIAL = "trial";
    /** Component of objects that belong to the swarm as a whole. */
    public static final String SWARM = "swarm";

    private Labels() {}

    /** Labels of an object of that component. */
    public static Map<String, String> of(String cluster, String component, String managedBy) {
        var labels = new LinkedHashMap<String, String>();
        labels.put(NAME, component.equals(SWARM) ? SWARM : SWARM + "-" + component);
        labels.put(INSTANCE, cluster);
        labels.put(APP_COMPONENT, component);
        labels.put(PART_OF, SWARM);
        labels.put(MANAGED_BY, managedBy);
        labels.put(COMPONENT, component);
        labels.put(CLUSTER, cluster);
        return labels;
    }

    /** Labels of a pod that is a member of the bus. */
    public static Map<String, String> member(String cluster, String component) {
        var labels = of(cluster, component, CLUSTER_OPERATOR);
        labels.put(MESH, cluster);
        return labels;
    }

    /** Selector for the pods of a component. It must never change, because selectors of existing objects cannot. */
    public static Map<String, String> selector(String cluster, String component) {
        var labels = new LinkedHashMap<String, String>();
        labels.put(COMPONENT, component);
        labels.put(CLUSTER, cluster);
        return labels;
    }

    /** Selector for {@code status.selector} of the scale subresource: the agents that count towards replicas. */
    public static String countedSelector(String cluster) {
        return COMPONENT + "=" + AGENT + "," + CLUSTER + "=" + cluster + "," + COUNTED + "=true";
    }
}
