package io.claudeflow.swarm.mesh.hivemind;

/** How the parts of one task are run; has no effect across tasks. */
public enum Strategy {
    /** All parts run at once, except those that wait for the result of another one. */
    PARALLEL,
    /** One part at a time, including items, in the order of the list as far as dependencies allow. */
    SEQUENTIAL,
    /** Several agents run the whole task, and the answer on which they agree is the result. */
    CONSENSUS,
    /** One of the other strategies, chosen at submission from statistics of earlier runs of the same scripts. */
    ADAPTIVE
}
