package io.claudeflow.swarm.documents.source;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** The decimal sign of numbers. */
enum Notation {
    /** India writes 12,34,567. */
    POINT('.', "\\d{1,3}(?:[,'’\\h]\\d{3})+|\\d{1,2}(?:,\\d\\d)+,\\d{3}"),
    COMMA(',', "\\d{1,3}(?:[.'’\\h]\\d{3})+");

    private final char decimalSign;
    private final Pattern form;

    Notation(char decimalSign, String grouped) {
        this.decimalSign = decimalSign;
        form = Pattern.compile("(?U)(?:\\d*|(?!0)(?:" + grouped + "))(?:[" + decimalSign + "]\\d+)?");
    }

    /** Empty: these digits and separators are no number in this notation. */
    Optional<BigDecimal> read(String numeral) {
        if (!form.matcher(numeral).matches()) {
            return Optional.empty();
        }
        var plain = new StringBuilder();
        for (int at = 0; at < numeral.length(); at++) {
            if (numeral.charAt(at) == decimalSign) {
                plain.append('.');
            } else if (Characters.isDigit(numeral, at)) {
                plain.append(numeral.charAt(at));
            }
        }
        return Optional.of(new BigDecimal(plain.toString()));
    }

    Notation other() {
        return this == POINT ? COMMA : POINT;
    }
}
