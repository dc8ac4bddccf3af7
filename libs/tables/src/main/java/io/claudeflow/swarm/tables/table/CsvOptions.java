package io.claudeflow.swarm.tables.table;

import org.jspecify.annotations.Nullable;

/**
 * What the user has said about a file that could be read in two ways. Null leaves a choice to the file's content.
 *
 * @param decimal the decimal separator
 * @param dates the order of the parts of a date such as 01/02/2030
 */
public record CsvOptions(@Nullable Decimal decimal, @Nullable DateOrder dates) {
    public enum Decimal {
        POINT,
        COMMA
    }

    public enum DateOrder {
        DMY,
        MDY
    }
}
