package io.claudeflow.swarm.tables.book;

import java.util.stream.Stream;

/** Whether a row gets the values of this run, and if not, why. The row's warning begins with the remark. */
enum RowState {
    CURRENT(""),
    GONE("not in the last run: the item is gone, or was not among the inputs"),
    SUPERSEDED("not in the last run: another file has this name now"),
    REPEATED("not in the last run: another row is for a file with the same content, so delete this one"),
    FAILED("the item has failed, so these are its earlier values"),
    OMITTED("a new answer lacks this element, so delete this row or confirm it"),
    DROPPED("the answer no longer has this element");

    final String remark;

    RowState(String remark) {
        this.remark = remark;
    }

    /** Whether the run does not have the row's item. */
    boolean isAbsent() {
        return this == GONE || this == SUPERSEDED || this == REPEATED;
    }

    static String withoutRemark(String warning) {
        return Stream.of(values())
                .filter(state -> state != CURRENT && state != DROPPED && warning.startsWith(state.remark))
                .map(state -> warning.substring(state.remark.length()).replaceFirst("^; ", ""))
                .findFirst()
                .orElse(warning);
    }
}
