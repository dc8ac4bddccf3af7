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
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Forecasts the demand for the time until a new agent could be ready. Of several sources, it follows the one with the least recent error. */
public final class Forecaster {
    /** The length of a step of {@link #series}, in seconds. */
    public static final int STEP = 10;
    private static final String REACTIVE = "reactive";
    /** The horizon is this many seconds longer than the start of an agent, for the decision and its way to Kubernetes. */
    private static final int MARGIN = 8;
    /** In seconds. It is also the length of {@link #series}, and the longest time between two fits. */
    private static final int HOUR = 3_600;
    /** A regression is fitted to at most this many moments, which bounds the time of a decision. */
    private static final int MAX_ROWS = 3_000;
    /** Moments that are closer than this many seconds tell a regression nothing new. */
    private static final int MIN_STRIDE = 5;
    /** The first regression needs this many seconds of moments whose outcome is known. */
    private static final int FIRST_FIT = 30;
    /** The weight of a forecast's error falls to 1/e in this many seconds. */
    private static final int ERROR_MEMORY = 1_800;
    /** A backlog should be worked off in this many seconds. */
    private static final int DRAIN = 15;
    /** The reactive forecast is the higher of the demand of the last two seconds and the peak of the last minute. */
    private static final int MOMENT = 2;
    private static final int MINUTE = 60;
    /** A forecast of more than this many times the highest demand so far comes from a broken model, and is ignored. */
    private static final int IMPLAUSIBLE = 10;
    /** This part of a step is the noise of the fit, which would keep an idle swarm from shrinking to zero. */
    private static final double NOISE = 0.1;
    /** A queued step counts as at least this part of a slot, however short steps are. */
    private static final double MIN_SHARE = 1e-3;

    private final DemandHistory history = new DemandHistory();
    private final ServiceTimes serviceTimes = new ServiceTimes();
    private final ErrorBudget budget = new ErrorBudget();
    private final StartupDelay delay = new StartupDelay();
    private final Deque<Made> unscored = new ArrayDeque<>();
    private final Map<String, Double> errors = new TreeMap<>();
    private Made offered = new Made(0, 0, Map.of());
    private @Nullable Fit fit;
    private double peak;
    /** The second from which the history was observed. Earlier seconds were restored, and are too coarse for a fit. */
    private int observedFrom;

    private record Made(int time, int horizon, Map<String, Quantiles> bySource) {}

    /** @param seconds the length of the history that it was fitted to */
    private record Fit(int time, int seconds, int horizon, int season, QuantileRegression model) {}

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

    /** The slots that were needed in each step of the last hour, as input for other sources. */
    public double[] series() {
        int steps = Math.min(HOUR / STEP, history.now() / STEP);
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
        int horizon = Math.min(HOUR, settings.horizon() > 0 ? settings.horizon() : delay.seconds() + MARGIN);
        var forecasts = new LinkedHashMap<String, Quantiles>();
        forecasts.put(REACTIVE,
                Quantiles.around(Math.max(history.mean(now, MOMENT), history.range(now, MINUTE).getMax())));
        if (due(horizon, settings.season())) {
            fit = fit(horizon, settings.season());
        }
        var fitted = fit;
        if (fitted != null) {
            forecasts.put("regression",
                    fitted.model().predict(history.features(now, fitted.horizon(), fitted.season())));
        }
        forecasts.putAll(now <= offered.time() + offered.horizon() ? offered.bySource() : Map.of());
        forecasts.values().removeIf(forecast -> !forecast.within(IMPLAUSIBLE * (peak + 1)));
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

    /** The number of agents for a forecast, and for the part of the backlog that the starting agents will not take. */
    public int agents(ScalingDecision.Forecast forecast, LoadSample load, Fleet fleet) {
        double slots = forecast.high() - NOISE;
        if (load.queued() > 0) {
            double backlog = Math.max(0, load.queued() - fleet.starting() * fleet.slots());
            double underWay = load.queued() - backlog;
            slots = Math.max(slots, load.running() + underWay)
                    + backlog * Math.clamp(serviceTimes.mean() / DRAIN, MIN_SHARE, 1);
        }
        return (int) Math.ceil(slots / fleet.slots());
    }

    /** A new source begins with the error of the reactive one, which wins a tie. */
    private double error(String source) {
        return errors.getOrDefault(source, errors.getOrDefault(REACTIVE, 0.0));
    }

    /** A new fit is due when the history has grown by a third, after an hour, and when the horizon or the season has changed much. */
    private boolean due(int horizon, int season) {
        int observed = history.now() - observedFrom;
        if (observed <= DemandHistory.LOOKBACK + Math.max(FIRST_FIT, horizon)) {
            return false;
        }
        var last = fit;
        return last == null || last.season() != season || Math.abs(last.horizon() - horizon) > horizon / 4
                || history.now() - last.time() > Math.min(HOUR, last.seconds() / 3) && observed >= last.seconds();
    }

    private Fit fit(int horizon, int season) {
        int now = history.now();
        int begin = Math.max(observedFrom, history.oldest());
        int first = begin + DemandHistory.LOOKBACK;
        int stride = Math.max(MIN_STRIDE, Math.ceilDiv(now - first, MAX_ROWS));
        var times = IntStream.iterate(now - horizon, at -> at >= first, at -> at - stride).toArray();
        return new Fit(now, now - begin, horizon, season, new QuantileRegression(
                IntStream.of(times).mapToObj(at -> history.features(at, horizon, season)).toArray(double[][]::new),
                IntStream.of(times).mapToDouble(at -> history.needed(at, horizon)).toArray()));
    }

    /** What {@link #restore} needs. */
    public Learned learned(int season) {
        var last = fit;
        return new Learned(Learned.FORMAT, Map.copyOf(errors), peak, delay.seconds(),
                Double.isFinite(serviceTimes.mean()) ? serviceTimes.mean() : null, budget.counts(),
                Learned.History.of(history, season),
                last == null
                        ? null
                        : new Learned.Regression(last.seconds(), last.horizon(), last.season(), last.model().saved()));
    }

    /** Continues where an earlier process has stopped. Its regression serves until this one has observed as long a history. */
    public void restore(Learned learned, long missedSeconds) {
        learned.history().replay(history, missedSeconds);
        observedFrom = history.now();
        unscored.clear();
        errors.putAll(learned.errors());
        peak = Math.max(peak, learned.peak());
        delay.restore(learned.startSeconds());
        budget.restore(learned.budget());
        Optional.ofNullable(learned.stepSeconds()).ifPresent(serviceTimes::add);
        var saved = learned.regression();
        if (saved != null) {
            fit = new Fit(history.now(), saved.seconds(), saved.horizon(), saved.season(),
                    new QuantileRegression(saved.weights()));
        }
    }
}
