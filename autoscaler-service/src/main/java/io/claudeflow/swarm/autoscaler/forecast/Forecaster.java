package io.claudeflow.swarm.autoscaler.forecast;

import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Asks several sources for the demand until a new agent could be there, and follows the one with the least recent error. */
public final class Forecaster {
    /** The length of a step of {@link #series}. */
    public static final int STEP = 10;
    private static final String REACTIVE = "reactive";
    private static final int MARGIN = 8;
    private static final int LONGEST_HORIZON = 3_600;
    private static final int MOST_ROWS = 3_000;
    private static final int ERROR_MEMORY = 1_800;
    /** The time in which a backlog is to be worked off. */
    private static final int DRAIN = 15;

    private final DemandHistory history = new DemandHistory();
    private final ServiceTimes serviceTimes = new ServiceTimes();
    private final ErrorBudget budget = new ErrorBudget();
    private final StartupDelay delay = new StartupDelay();
    private final Deque<Made> unscored = new ArrayDeque<>();
    private final Map<String, Double> errors = new TreeMap<>();
    private Made offered = new Made(0, 0, Map.of());
    private @Nullable Fit fit;
    private double peak;

    private record Made(int time, int horizon, Map<String, Quantiles> bySource) {}

    private record Fit(int time, int horizon, int season, QuantileRegression model) {}

    public void observe(LoadSample sample) {
        sample.ends().forEach(step -> serviceTimes.add(step.ran()));
        budget.observe(sample.ends());
        double overdue = sample.open().stream().mapToDouble(serviceTimes::wouldHaveEnded).average().orElse(0)
                * (sample.queued() + sample.running());
        history.add(Math.max(0, sample.mean() - overdue), sample.arrived());
        peak = Math.max(peak, sample.mean());
        while (!unscored.isEmpty() && unscored.element().time() + unscored.element().horizon() <= history.now()) {
            var made = unscored.remove();
            double actual = history.needed(made.time(), made.horizon());
            made.bySource()
                    .forEach((source, forecast) -> errors.put(source,
                            error(source) + (forecast.loss(actual) - error(source)) / ERROR_MEMORY));
        }
    }

    /** What was needed in each step of the last hour, for other forecasters. */
    public double[] series() {
        int steps = Math.min(360, history.now() / STEP);
        return IntStream.range(-steps, 0)
                .mapToDouble(step -> history.needed(history.now() + step * STEP, STEP))
                .toArray();
    }

    /** Takes the forecast of another source, for the next two steps. */
    public void offer(String source, Quantiles forecast) {
        offered = new Made(history.now(), 2 * STEP, Map.of(source, forecast));
    }

    public ScalingDecision.Forecast forecast(ScalingPolicy.Prediction settings, Fleet fleet) {
        int now = history.now();
        delay.observe(now, fleet);
        int horizon = Math.min(LONGEST_HORIZON, settings.horizon() > 0 ? settings.horizon() : delay.seconds() + MARGIN);
        var forecasts = new LinkedHashMap<String, Quantiles>();
        forecasts.put(REACTIVE, Quantiles.around(Math.max(history.mean(now, 2), history.range(now, 60).getMax())));
        if (now > DemandHistory.LOOKBACK + Math.max(30, horizon)) {
            var fitted = fitted(horizon, settings.season());
            forecasts.put("regression",
                    fitted.model().predict(history.features(now, fitted.horizon(), fitted.season())));
        }
        forecasts.putAll(now <= offered.time() + offered.horizon() ? offered.bySource() : Map.of());
        forecasts.values().removeIf(forecast -> !forecast.within(10 * peak + 10));
        unscored.add(new Made(now, horizon, forecasts));

        var best = forecasts.entrySet()
                .stream()
                .min(Comparator.comparingDouble(one -> error(one.getKey())))
                .orElseThrow();
        var quantiles = best.getValue();
        double nines = settings.confidence() > 0
                ? Quantiles.nines(settings.confidence())
                : budget.nines(delay.seconds());
        return new ScalingDecision.Forecast(best.getKey(), horizon, quantiles.values()[0], quantiles.values()[1],
                quantiles.at(nines), Map.copyOf(errors), delay.seconds());
    }

    /** The agents for a forecast, and for the backlog that those under way will not take. */
    public int agents(ScalingDecision.Forecast forecast, LoadSample load, Fleet fleet) {
        // Less than a tenth of a step is the noise of the fit, and would keep an idle swarm from going to zero.
        double slots = forecast.high() - 0.1;
        if (load.queued() > 0) {
            double backlog = Math.max(0, load.queued() - fleet.starting() * fleet.slots());
            double underWay = load.queued() - backlog;
            slots = Math.max(slots, load.running() + underWay)
                    + backlog * Math.clamp(serviceTimes.mean() / DRAIN, 1e-3, 1);
        }
        return (int) Math.ceil(slots / fleet.slots());
    }

    /** A new source begins with the error of the reactive one, which wins a tie. */
    private double error(String source) {
        return errors.getOrDefault(source, errors.getOrDefault(REACTIVE, 0.0));
    }

    /** Fits anew when the history has grown by a third, after an hour, or when the question has changed much. */
    private Fit fitted(int horizon, int season) {
        int now = history.now();
        var last = fit;
        if (last == null || now - last.time() > Math.min(3_600, last.time() / 3) || last.season() != season
                || Math.abs(last.horizon() - horizon) > horizon / 4) {
            int first = history.oldest() + DemandHistory.LOOKBACK;
            int stride = Math.max(5, Math.ceilDiv(now - first, MOST_ROWS));
            var times = IntStream.iterate(now - horizon, at -> at >= first, at -> at - stride).toArray();
            last = new Fit(now, horizon, season, new QuantileRegression(
                    IntStream.of(times).mapToObj(at -> history.features(at, horizon, season)).toArray(double[][]::new),
                    IntStream.of(times).mapToDouble(at -> history.needed(at, horizon)).toArray()));
            fit = last;
        }
        return last;
    }
}
