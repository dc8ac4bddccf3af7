package io.claudeflow.swarm.cli.task.patch;

import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The verdicts on the earlier patches in a follow-up that have an objection or weaken the check. The follow-up's own verdict does not cover
 * them, and the earlier tasks may be deleted, so it records them in an annotation, one on each line.
 */
public final class EarlierVerdicts {
    private static final String ANNOTATION = "swarm.claudeflow.io/earlier-verdicts";

    private EarlierVerdicts() {}

    /** The annotations for a task that continues this one. */
    public static Map<String, String> forFollowUp(KubeObject earlier) {
        var verdicts = new ArrayList<>(recorded(earlier));
        var proof = earlier.json().at("/status/proof");
        if (VerdictLines.isSuspect(proof)) {
            verdicts.add(earlier.name() + ": " + VerdictLines.message(proof));
        }
        return verdicts.isEmpty() ? Map.of() : Map.of(ANNOTATION, String.join("\n", verdicts));
    }

    /** Prints nothing for a task that has recorded none. */
    public static void warn(Terminal terminal, KubeObject task) {
        var whole = task.json().path("spec").has("pullRequest") ? "pull request" : "patch";
        for (var verdict : recorded(task)) {
            terminal.warn("the " + whole + " of " + task.name()
                    + " includes an earlier patch, and the new verdict is only about what the follow-up adds. The earlier verdict, on "
                    + verdict);
        }
    }

    public static List<String> recorded(KubeObject task) {
        return task.map("metadata.annotations").getOrDefault(ANNOTATION, "").lines().toList();
    }
}
