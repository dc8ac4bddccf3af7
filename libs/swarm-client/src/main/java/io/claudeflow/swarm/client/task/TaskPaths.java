package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.kube.KubeObject;

/** API paths of SwarmTasks and the other three kinds. */
public final class TaskPaths {
    private static final String ROOT = "apis/swarm.claudeflow.io/v1alpha1/namespaces/";

    private TaskPaths() {}

    /** All objects of one of the four kinds in a namespace; {@code plural} is for example {@code swarmagents}. */
    public static String collection(String namespace, String plural) {
        return ROOT + namespace + "/" + plural;
    }

    /** All tasks of a namespace. */
    public static String all(String namespace) {
        return collection(namespace, "swarmtasks");
    }

    /** One task. */
    public static String one(String namespace, String name) {
        return all(namespace) + "/" + name;
    }

    /** The task itself. */
    public static String of(KubeObject task) {
        return one(task.namespace(), task.name());
    }

    /** All clusters of a namespace. */
    public static String clusters(String namespace) {
        return collection(namespace, "swarmclusters");
    }
}
