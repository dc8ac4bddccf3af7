package io.claudeflow.swarm.kit.bus;

/** What the cluster manager of a clustered bus knows of the addresses that several replicas serve. Any thread. */
public interface ConsumerChanges {
    /** Sends the requests for that address only to members that are not silent, if there are any. */
    void avoidSilentMembers(String address);

    /** A number that grows whenever such an address loses a consumer, or one of them falls silent. */
    long losses(String address);
}
