package io.claudeflow.swarm.cli.task.submit;

import java.math.BigDecimal;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the option {@code --max-cost}. */
public final class MaxCost implements ITypeConverter<BigDecimal> {
    @Override
    public BigDecimal convert(String value) {
        try {
            return new BigDecimal(value);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + value
                    + "' is not an amount; write a number with a decimal point and no currency sign, such as 2.50");
        }
    }
}
