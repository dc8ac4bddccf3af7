package io.claudeflow.swarm.cli.resource;

import java.util.Arrays;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of {@code -o}. */
public final class OutputConverter implements ITypeConverter<Output> {
    @Override
    public Output convert(String value) {
        return Arrays.stream(Output.values())
                .filter(output -> output.toString().equals(value))
                .findFirst()
                .orElseThrow(
                        () -> new TypeConversionException("'" + value + "' is not allowed: use " + Output.words()));
    }
}
