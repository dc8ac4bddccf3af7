package io.claudeflow.swarm.mesh.hivemind;

/** How the agents of a swarm are connected, which decides how work is distributed among them. */
public enum Topology {
    /** All agents are equal. */
    MESH,
    /** A tree: the queen at the root, the other coordinators below it, all other agents below these. */
    HIERARCHICAL,
    /** A closed ring of agents. */
    RING,
    /** One hub, to which all other agents are connected. */
    STAR
}
