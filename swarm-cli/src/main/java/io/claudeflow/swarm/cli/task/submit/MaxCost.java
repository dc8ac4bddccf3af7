package io.claudeflow.swarm.cli.task.submit;

import io.claudeflow.swarm.client.caller.Usage;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads and checks the option {@code --max-cost}. */
public final class MaxCost implements ITypeConverter<BigDecimal> {
    public static final BigDecimal LEAST = new BigDecimal("0.000001");
    private static final BigDecimal MOST = BigDecimal.valueOf(1_000_000);

    @Override
    public BigDecimal convert(String value) {
        try {
            return new BigDecimal(value);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + value
                    + "' is not an amount; write a number with a decimal point and no currency sign, such as 2.50");
        }
    }

    /** Throws Invalid. */
    public static void check(@Nullable BigDecimal amount) {
        Usage.require(amount == null || amount.compareTo(LEAST) >= 0 && amount.compareTo(MOST) <= 0,
                "--max-cost needs an amount from 0.000001 to 1000000, such as 2.50");
    }
}
