package io.claudeflow.swarm.jobs.patch;

import io.claudeflow.swarm.client.kube.KubeObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The verdicts on the earlier patches in a follow-up that the swarm distrusts. The follow-up's own verdict does not cover
 * them, and the earlier tasks may be deleted, so it records them in an annotation, one on each line.
 */
public final class EarlierVerdicts {
    private static final String ANNOTATION = "swarm.claudeflow.io/earlier-verdicts";

    private EarlierVerdicts() {}

    /** The annotations for a task that continues this one. */
    public static Map<String, String> forFollowUp(KubeObject earlier) {
        var verdicts = new ArrayList<>(recorded(earlier));
        Distrust.ofVerdict(earlier.json().at("/status/proof"))
                .reasons()
                .forEach(reason -> verdicts.add(earlier.name() + ": " + reason));
        return annotations(verdicts);
    }

    /** The annotations for a copy of this task. A copy of a follow-up begins with the same earlier patches. */
    public static Map<String, String> forCopy(KubeObject original) {
        return annotations(recorded(original));
    }

    private static Map<String, String> annotations(List<String> verdicts) {
        return verdicts.isEmpty() ? Map.of() : Map.of(ANNOTATION, String.join("\n", verdicts));
    }

    /** Returns nothing for a copy that has got other repositories, because it continues no task. */
    public static List<String> recorded(KubeObject task) {
        return task.json().path("spec").has("continues")
                ? task.map("metadata.annotations").getOrDefault(ANNOTATION, "").lines().toList()
                : List.of();
    }
}
