package io.claudeflow.swarm.jobs.corrections;

import java.util.List;

/** The numbered entries with the corrections of one person. */
interface Pages {
    /**
     * @param tag changes with every write; empty if the page does not exist yet
     * @param trusted whether a person has created the entry. A memory may still hold an entry that an agent has created under release 0.5.0
     */
    record Version(int number, String tag, boolean trusted) {
        static Version ofNew(int number) {
            return new Version(number, "", true);
        }
    }

    /** Returns the versions of all pages, in the order of their numbers. */
    List<Version> list() throws InterruptedException;

    /** Returns the texts of the pages. A text may be newer than the given version, and a write with that version then fails. */
    List<String> read(List<Version> pages) throws InterruptedException;

    /** Returns false, and writes nothing, if the page no longer has this version. */
    boolean write(Version page, String text) throws InterruptedException;
}
