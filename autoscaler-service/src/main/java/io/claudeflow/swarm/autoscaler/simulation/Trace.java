package io.claudeflow.swarm.autoscaler.simulation;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Steps in the order of their arrival. Times are seconds. */
public record Trace(List<Arrival> steps) {
    public static final String HEADER = "arrival,duration";
    private static final int LONGEST = 7 * 86_400;
    private static final Pattern SEPARATOR = Pattern.compile("[;\t]");

    public record Arrival(double time, double duration) {}

    /** Reads CSV, also with semicolons or tabs and decimal commas. Time 0 is the second of the first arrival. Throws Invalid. */
    public static Trace parse(String csv) {
        var steps = new ArrayList<Arrival>();
        int number = 0;
        for (var lines = csv.lines().iterator(); lines.hasNext();) {
            var line = lines.next().replace("\"", "").strip();
            if (SEPARATOR.matcher(line).find()) {
                line = SEPARATOR.matcher(line.replace(',', '.')).replaceAll(",");
            }
            boolean header = ++number == 1 && line.replace(" ", "").equalsIgnoreCase(HEADER);
            if (!header && !line.isEmpty() && !line.equals(",")) {
                steps.add(step(line, number));
            }
        }
        steps.sort(Comparator.comparingDouble(Arrival::time));
        if (steps.isEmpty() || steps.getLast().time() - steps.getFirst().time() > LONGEST) {
            throw new SwarmException(ErrorCode.INVALID,
                    "a trace needs at least one step, and may cover 7 days; its times are seconds");
        }
        double first = Math.floor(steps.getFirst().time());
        steps.replaceAll(step -> new Arrival(step.time() - first, step.duration()));
        return new Trace(steps);
    }

    private static Arrival step(String line, int number) {
        var fields = Stream.of(line.split(",", -1)).mapToDouble(Trace::number).toArray();
        if (fields.length != 2 || !Double.isFinite(fields[0]) || !(fields[1] >= 0 && fields[1] <= LONGEST)) {
            throw new SwarmException(ErrorCode.INVALID,
                    "line " + number + " of the trace has to be " + HEADER + " in seconds, for example 12.5,3");
        }
        return new Arrival(fields[0], fields[1]);
    }

    private static double number(String field) {
        try {
            return new BigDecimal(field.strip()).doubleValue();
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
