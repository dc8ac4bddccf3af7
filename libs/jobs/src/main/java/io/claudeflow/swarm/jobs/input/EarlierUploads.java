package io.claudeflow.swarm.jobs.input;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.task.Jobs;
import java.util.List;
import java.util.stream.Stream;

/**
 * The uploads that a new task takes over from an earlier one.
 *
 * @param names the uploads in the fields that it takes over
 */
public record EarlierUploads(KubeObject earlier, List<String> names) {
    public static EarlierUploads of(KubeObject earlier, JsonNode spec) {
        return new EarlierUploads(earlier, Stream
                .concat(spec.path("inputs").valueStream().map(input -> input.path("upload")),
                        Stream.of(spec.at("/each/data"), spec.path("continues")))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .toList());
    }

    /** Keeps the uploads until a copy exists. Throws Invalid if an upload is gone. */
    public void claimForCopy(MemoryClient memory) throws InterruptedException {
        claim(memory, "copied", "");
    }

    /** Keeps the uploads until a follow-up exists. Throws Invalid if an upload is gone. */
    public void claimForFollowUp(MemoryClient memory) throws InterruptedException {
        claim(memory, "continued",
                ". To build on its patch, first run: swarm task diff " + earlier.name() + " --apply");
    }

    private void claim(MemoryClient memory, String action, String advice) throws InterruptedException {
        for (var name : names) {
            Usage.require(memory.claim(name), "swarmtask/" + earlier.name() + " cannot be " + action + ": "
                    + JobLabel.inputsGone(Jobs.kind(earlier)) + advice);
        }
    }
}
