package io.claudeflow.swarm.documents.source;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;

/** A value in a form that does not depend on how it is written. */
sealed interface Term {
    /** Returns the number that a value with these terms is. Empty: the value is a date or a text. */
    static Optional<BigDecimal> amount(List<Term> terms) {
        return switch (terms.getFirst()) {
            case Amount(var value) -> Optional.of(value);
            case Unpadded(Amount(var value)) -> Optional.of(value);
            default -> Optional.empty();
        };
    }

    record Amount(BigDecimal value) implements Term {
        public Amount {
            value = value.stripTrailingZeros();
        }
    }

    /** An amount without leading zeros, because the string "123" is not the customer number 00123. */
    record Unpadded(Amount amount) implements Term {}

    /** A number as it is written, which a model may have copied into a string. */
    record Numeral(String digits, boolean negative) implements Term {}

    /** A small number in words. It counts only if the text does not have the number's digits. */
    record Spelled(int number) implements Term {}

    /** The year of a date. An amount with decimals is not looked up under it. */
    record Year(int year) implements Term {}

    record Day(LocalDate date) implements Term {}

    record Minute(LocalDateTime time) implements Term {}

    /** @param folded the result of {@link TextSearch#fold} */
    record Words(String folded) implements Term {}
}
