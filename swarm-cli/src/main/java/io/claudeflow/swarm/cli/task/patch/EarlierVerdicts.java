package io.claudeflow.swarm.cli.task.patch;

import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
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
        return verdicts.isEmpty() ? Map.of() : Map.of(ANNOTATION, String.join("\n", verdicts));
    }

    public static List<String> recorded(KubeObject task) {
        return task.map("metadata.annotations").getOrDefault(ANNOTATION, "").lines().toList();
    }
}
