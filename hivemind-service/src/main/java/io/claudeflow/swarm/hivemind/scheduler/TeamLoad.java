package io.claudeflow.swarm.hivemind.scheduler;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;

/** Agents whose load is counted together. Its load changes only while its free agents are removed from the sorted sets. */
final class TeamLoad {
    /** Least load first; compares products to avoid a division. */
    static final Comparator<TeamLoad> ORDER = (a, b) -> Long.compare((long) a.used * b.places,
            (long) b.used * a.places);

    final String name;
    /** The team's free agents, by group, in the pool of steps that select no name. */
    private final Set<FreeAgents> freeByTeam = new LinkedHashSet<>();
    private int used;
    private int places;
    private int members;

    TeamLoad(String name) {
        this.name = name;
    }

    /** The team of agents without one; its load is always zero. */
    static TeamLoad none() {
        var none = new TeamLoad("");
        none.places = 1;
        return none;
    }

    void opened(FreeAgents freeAgents) {
        if (!name.isEmpty()) {
            freeByTeam.add(freeAgents);
        }
    }

    void closed(FreeAgents freeAgents) {
        freeByTeam.remove(freeAgents);
    }

    /** Changes the totals; returns whether the team has no members any more. */
    boolean change(int moreUsed, int morePlaces, int moreMembers) {
        if (name.isEmpty()) {
            return false;
        }
        freeByTeam.forEach(freeAgents -> freeAgents.group.free.remove(freeAgents));
        used += moreUsed;
        places += morePlaces;
        members += moreMembers;
        freeByTeam.forEach(freeAgents -> freeAgents.group.free.add(freeAgents));
        return members == 0;
    }

    int used() {
        return used;
    }

    int places() {
        return places;
    }
}
