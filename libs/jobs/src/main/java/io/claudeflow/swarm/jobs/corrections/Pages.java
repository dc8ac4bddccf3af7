package io.claudeflow.swarm.jobs.corrections;

import java.util.List;

/** The numbered entries with the corrections of one person. */
interface Pages {
    /**
     * @param tag changes with every write; empty: the page does not exist yet
     * @param trusted whether a person has created the entry. A gateway of release 0.5.0 lets an agent create one too
     */
    record Version(int number, String tag, boolean trusted) {
        static Version ofNew(int number) {
            return new Version(number, "", true);
        }
    }

    /** In the order of their numbers. */
    List<Version> list() throws InterruptedException;

    /** A page may be newer than its version, and a write with that version then fails. */
    List<String> read(List<Version> pages) throws InterruptedException;

    /** Returns false, and writes nothing, if the page no longer has this version. */
    boolean write(Version page, String text) throws InterruptedException;
}
