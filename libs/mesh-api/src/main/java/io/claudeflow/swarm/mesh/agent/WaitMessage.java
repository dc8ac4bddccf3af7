package io.claudeflow.swarm.mesh.agent;

import io.claudeflow.swarm.mesh.codes.ReleasedTexts;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.util.List;

/** The progress message of a step that waits for one of the swarm's services. The hive-mind shows it for the whole task while it lasts. */
public final class WaitMessage {
    private WaitMessage() {}

    /** @param service such as {@code shared memory} */
    public static String of(String service, String reason) {
        return "waits for the swarm's " + service + ": " + reason;
    }

    /** @deprecated look for {@link TaskCodes#WAITING_FOR_SERVICE} among the task's codes */
    @Deprecated
    public static boolean in(String taskMessage) {
        return ReleasedTexts.taskCodes(List.of(), taskMessage).contains(TaskCodes.WAITING_FOR_SERVICE);
    }

    /** @deprecated use the field {@code waiting} of the progress report */
    @Deprecated
    public static boolean is(String progressMessage) {
        return ReleasedTexts.saysWaitingForService(progressMessage);
    }
}
