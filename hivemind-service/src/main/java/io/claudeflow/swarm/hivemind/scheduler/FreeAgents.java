package io.claudeflow.swarm.hivemind.scheduler;

import java.util.Comparator;
import java.util.TreeSet;

/** Members of one group and one team that have free places. */
final class FreeAgents {
    /** By the load of the team, then by the best agent. Remove an element from every sorted set before you change it. */
    static final Comparator<FreeAgents> ORDER = SortedSets
            .identityFirst(Comparator.comparing((FreeAgents freeAgents) -> freeAgents.team, TeamLoad.ORDER)
                    .thenComparing(freeAgents -> freeAgents.free.first(), Worker.ORDER));

    final AgentGroup group;
    final TeamLoad team;
    /** Best first. */
    final TreeSet<Worker> free = new TreeSet<>(Worker.ORDER);

    FreeAgents(AgentGroup group, TeamLoad team) {
        this.group = group;
        this.team = team;
    }

    Worker first() {
        return free.first();
    }
}
