package io.claudeflow.swarm.sandbox;

/** What a sandboxed command reaches besides its agent. */
public enum Network {
    /** The command reaches only servers of its own, as far as the system can enforce that. */
    CLOSED,
    /** The command has the machine's network, so that a set-up can download packages. */
    DOWNLOADS,
    /** The command has the machine's network, and also the socket files of the machine's databases. */
    OPEN
}
