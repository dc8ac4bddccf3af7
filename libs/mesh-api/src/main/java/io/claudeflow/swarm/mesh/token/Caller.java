package io.claudeflow.swarm.mesh.token;

import java.util.Set;

/** The authenticated sender of a request. */
public sealed interface Caller {
    /** The owner of entries that this caller creates. An agent that is recreated under the same name gets its entries back. */
    String account();

    /**
     * An agent.
     *
     * @param names the names by which an entry may be shared with it: its own, and {@code <type>-<n>} unless another agent has that name
     */
    record Agent(String name, Set<String> names) implements Caller {
        public Agent {
            names = Set.copyOf(names);
        }

        @Override
        public String account() {
            return "agent/" + name;
        }
    }

    /** A user, identified by a ServiceAccount. */
    record Person(String serviceAccount) implements Caller {
        @Override
        public String account() {
            return "user/" + serviceAccount;
        }
    }
}
