package io.claudeflow.swarm.neural.assignment;

import io.claudeflow.swarm.mesh.hivemind.StepDuration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The last finished steps of a swarm, across changes of its leader. */
public final class RecentSteps {
    /** The number of steps that a leader keeps. */
    private static final int KEPT = 1_000;

    private List<StepDuration> lastRead = List.of();
    private List<StepDuration> ofEarlierLeaders = List.of();

    /** Takes the present leader's list, and returns the steps of all leaders, the oldest first. */
    public List<StepDuration> update(List<StepDuration> read) {
        // A new leader begins its list anew, and its few steps must not replace all earlier ones.
        if (read.size() < KEPT && Collections.indexOfSubList(read, lastRead) != 0) {
            ofEarlierLeaders = all();
        }
        lastRead = read;
        return all();
    }

    private List<StepDuration> all() {
        return Stream.concat(ofEarlierLeaders.stream(), lastRead.stream())
                .skip(Math.max(0, ofEarlierLeaders.size() + lastRead.size() - KEPT))
                .toList();
    }
}
