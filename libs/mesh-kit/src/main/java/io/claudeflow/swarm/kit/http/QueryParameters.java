package io.claudeflow.swarm.kit.http;

import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.http.ProblemDetails.FieldError;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a query string. Errors are collected, each with the value and what is allowed, until {@link #finish} throws them all;
 * until then a wrong parameter counts as absent.
 */
public final class QueryParameters {
    private final MultiMap parameters;
    private final List<FieldError> errors = new ArrayList<>();

    /** @param known all allowed parameters */
    public QueryParameters(MultiMap parameters, Set<String> known) {
        this.parameters = parameters;
        for (var name : parameters.names()) {
            if (!known.contains(name)) {
                errors.add(new FieldError(name, "is not a known parameter; known are "
                        + known.stream().sorted().collect(Collectors.joining(", "))));
            }
        }
    }

    /** The parameters of a request's query, without those of its path; throws UnreadableRequestException when they cannot be decoded. */
    public static MultiMap of(RoutingContext routing) {
        try {
            return routing.queryParams();
        } catch (HttpException e) {
            throw new UnreadableRequestException("query",
                    "is not percent-encoded: " + Objects.requireNonNullElse(e.getCause(), e).getMessage());
        }
    }

    /** Throws UnreadableRequestException if there are any parameters. */
    public static void none(MultiMap parameters) {
        new QueryParameters(parameters, Set.of()).finish();
    }

    public @Nullable Duration duration(String name, Duration most) {
        return value(name, "durations up to " + Durations.format(most) + ", for example 30s", text -> {
            var duration = Durations.parse(text);
            return duration.compareTo(most) <= 0 ? duration : null;
        });
    }

    public @Nullable Integer number(String name, int least, int most) {
        return value(name, "whole numbers from " + least + " to " + most, text -> {
            int number = Integer.parseInt(text);
            return number >= least && number <= most ? (Integer) number : null;
        });
    }

    /** One of these constants, written in the form {@code TimedOut}. */
    public <E extends Enum<E>> @Nullable E word(String name, E[] values) {
        return value(name, Arrays.stream(values).map(EnumNames::pascal).collect(Collectors.joining(", ")),
                text -> Arrays.stream(values)
                        .filter(one -> EnumNames.pascal(one).equals(text))
                        .findFirst()
                        .orElse(null));
    }

    /**
     * Null: absent or wrong.
     *
     * @param allowed describes the allowed values in the error message
     * @param meaning parses the value; returns null or throws IllegalArgumentException if it is not allowed
     */
    public <T> @Nullable T value(String name, String allowed, Function<String, @Nullable T> meaning) {
        var text = parameters.get(name);
        if (text == null) {
            return null;
        }
        T value = null;
        try {
            value = meaning.apply(text);
        } catch (IllegalArgumentException e) {
            // Reported below, like a value out of range.
        }
        if (value == null) {
            errors.add(new FieldError(name, "is '" + text + "', allowed are " + allowed));
        }
        return value;
    }

    /** Throws UnreadableRequestException when a parameter is wrong. */
    public void finish() {
        if (!errors.isEmpty()) {
            throw new UnreadableRequestException(errors);
        }
    }
}
