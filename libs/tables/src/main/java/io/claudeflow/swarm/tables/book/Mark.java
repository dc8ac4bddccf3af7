package io.claudeflow.swarm.tables.book;

import java.util.stream.Stream;

/** The colours of cells. No palette has these shades, so a cell with any other colour has got it from a person. */
public enum Mark {
    NONE(""),
    TO_CHECK("FFD967"),
    /** To check, and a similar document suggests another value. */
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

    /** As RRGGBB. */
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
