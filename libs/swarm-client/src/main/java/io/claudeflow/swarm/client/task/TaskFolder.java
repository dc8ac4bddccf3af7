package io.claudeflow.swarm.client.task;

import static io.claudeflow.swarm.client.caller.Usage.require;

import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import java.nio.file.Path;

/** The folder from which {@code swarm fix} has made a task. A patch that only adds files would fit any other folder too, so the task records it. */
public final class TaskFolder {
    public static final String ANNOTATION = "swarm.claudeflow.io/folder";

    private TaskFolder() {}

    /** Throws Invalid if the task has recorded another folder. */
    public static void requireSame(KubeObject task, Path folder) {
        var recorded = task.map("metadata.annotations").getOrDefault(ANNOTATION, folder.toString());
        require(recorded.equals(folder.toString()), task.name() + " has got the files of " + Phrases.printable(recorded)
                + ", and not those of " + folder + "; to use its patch here all the same, run: swarm task diff "
                + task.name() + " | git apply");
    }
}
