package io.claudeflow.swarm.tables.book;

import java.util.stream.Stream;

/** The colours with which the swarm marks cells. No palette has these shades, so any other colour was chosen by a person. */
public enum Mark {
    NONE(""),
    TO_CHECK("FFD967"),
    /** The value is to check, and a similar document suggests another value. */
    PROPOSAL("F7B185"),
    /** A person has changed the value. */
    CHANGED("BCD8F1"),
    /** A person has confirmed the model's value. */
    CONFIRMED("C9E7BB"),
    /** The row is from an earlier run. */
    EARLIER("DADADB");

    private final String colour;

    Mark(String colour) {
        this.colour = colour;
    }

    /** Returns the colour as RRGGBB. */
    public String colour() {
        return colour;
    }

    boolean isOfAPerson() {
        return this == CHANGED || this == CONFIRMED;
    }

    static boolean isMark(String colour) {
        return Stream.of(values()).anyMatch(mark -> mark.colour.equals(colour));
    }
}
