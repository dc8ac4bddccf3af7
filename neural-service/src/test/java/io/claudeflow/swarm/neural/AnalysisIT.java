package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the built-in models answer. */
@SuppressWarnings("NullAway.Init")
class AnalysisIT {
    private static TestService service;
    private final Random random = new Random(3);

    @BeforeAll
    static void start(@TempDir Path folder) {
        service = new TestService(folder);
    }

    @AfterAll
    static void stop() {
        service.close();
    }

    private static NeuralCommand.Series series(int length, IntToDoubleFunction value) {
        return new NeuralCommand.Series.Values(IntStream.range(0, length).mapToDouble(value).toArray());
    }

    private static NeuralReply.Patterns patterns(int length, IntToDoubleFunction value) {
        return (NeuralReply.Patterns) service.ask(new NeuralCommand.FindPatterns(null, series(length, value), null));
    }

    private static List<float[]> forecast(int length, int horizon, IntToDoubleFunction value) {
        return List.copyOf(((NeuralReply.Quantiles) service
                .ask(new NeuralCommand.Forecast(null, series(length, value), horizon, new double[]{0.1, 0.5, 0.9},
                        null)))
                .quantiles()
                .values());
    }

    @ParameterizedTest
    @ValueSource(doubles = {1e-6, 1, 1e9})
    void aSpikeASeasonAndATrendAreFoundInAnyUnit(double unit) {
        var found = patterns(600, at -> unit
                * (0.05 * at + 10 * Math.sin(at * Math.PI / 12) + random.nextGaussian() + (at == 400 ? 200 : 0)));
        assertEquals(List.of(400), found.anomalies().stream().map(NeuralReply.Anomaly::index).toList());
        assertEquals(24, found.season());
        assertEquals(0.05, found.trend() / unit, 0.002);
        assertEquals(List.of(), found.changePoints());
    }

    @Test
    void aSpikeInTheNewestValuesHidesNoSeason() {
        var found = patterns(138, at -> at >= 136 ? 200 : at % 7 < 5 ? 20 : 5);
        assertEquals(7, found.season());
        assertEquals(List.of(), found.changePoints());
    }

    @Test
    void aStepIsAChangePointAndALineHasNothing() {
        assertEquals(List.of(120), patterns(300, at -> random.nextGaussian() + (at < 120 ? 0 : 8)).changePoints());
        for (var line : List.of(patterns(500, _ -> 0.1), patterns(8, _ -> 0), patterns(500, at -> 7 + 0.3 * at))) {
            assertTrue(line.anomalies().isEmpty() && line.season() == null && line.changePoints().isEmpty(),
                    line::toString);
        }
    }

    @Test
    void levelsLinesAndLongSeasonsGoOn() {
        assertEquals(20, forecast(100, 10, at -> at < 70 ? 3 : 20).get(1)[9], 0.5);
        assertArrayEquals(new float[]{10, 11, 12}, forecast(10, 3, at -> at).get(1), 1e-3f);
        assertEquals(1_299 % 288, forecast(1_000, 300, at -> at % 288).get(1)[299], 1e-2);
    }

    private static double week(int day) {
        return day % 7 < 5 ? 20 : 5;
    }

    private static List<Integer> anomalies(int length, IntToDoubleFunction value) {
        return patterns(length, value).anomalies().stream().map(NeuralReply.Anomaly::index).toList();
    }

    @Test
    void anOutlierDisturbsNeitherSeasonNorForecast() {
        IntToDoubleFunction days = day -> day == 10 ? 400 : week(day);
        assertEquals(7, patterns(140, days).season());
        assertArrayEquals(new float[]{20, 20, 20, 20, 20, 5, 5}, forecast(140, 7, days).get(1), 0.01f);
    }

    @Test
    void growthContinues() {
        assertArrayEquals(new float[]{1_868, 1_961, 2_059},
                forecast(60, 3, at -> Math.rint(100 * Math.pow(1.05, at))).get(1), 2);
    }

    @Test
    void aSeasonIsFoundInTwoAndAHalfCyclesAndCanBeStatedForFewer() {
        double[] year = {10, 12, 15, 20, 30, 45, 60, 55, 35, 20, 12, 10};
        assertArrayEquals(new float[]{60, 55, 35, 20}, forecast(30, 4, at -> year[at % 12]).get(1), 0.01f);
        var stated = service
                .post("/v1/forecasts",
                        Map.of("series", IntStream.range(0, 18).mapToDouble(at -> year[at % 12]).toArray(), "horizon",
                                2, "season", 12))
                .ok();
        assertEquals("seasonal-naive [60.0,55.0]", stated.path("method").asText() + " " + stated.at("/quantiles/0.5"));
    }

    @Test
    void anEarlyOutlierHidesNoLaterOne() {
        assertEquals(List.of(0, 150), anomalies(200, at -> at == 0 || at == 150 ? 0 : 100 + at % 3));
        assertEquals(List.of(50, 1_500), anomalies(2_000, at -> at == 50 ? 1_000 : at == 1_500 ? 400 : 100 + at % 3));
    }

    @Test
    void aDropIsReportedEveryTime() {
        for (var drops : List.of(List.of(130, 290, 305, 570, 811, 999),
                IntStream.range(5, 25).mapToObj(n -> n * n + 9 * n).toList())) {
            assertEquals(drops, anomalies(1_000, at -> drops.contains(at) ? 0 : 100 + 3 * random.nextGaussian()));
        }
        assertEquals(List.of(500), anomalies(1_000, at -> (at >= 500 && at < 560 ? 20 : 100) + random.nextGaussian()));
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(ints = {100, 1_000, 100_000})
    void noiseGivesAtMostOneAlarmIn5000Values(int length) {
        long alarms = IntStream.range(0, 100_000 / length)
                .map(_ -> anomalies(length, _ -> random.nextGaussian()).size())
                .sum();
        assertTrue(alarms <= 20, alarms + " alarms");
    }

    @Test
    void aHigherSensitivityFindsSmallerDeviations() {
        var series = IntStream.range(0, 500).mapToDouble(at -> at == 300 ? 2 : random.nextDouble()).toArray();
        assertEquals(0,
                service.post("/v1/patterns", Map.of("series", series, "sensitivity", 0.5))
                        .ok()
                        .path("anomalies")
                        .size());
        assertEquals(300,
                service.post("/v1/patterns", Map.of("series", series, "sensitivity", 1.5))
                        .ok()
                        .at("/anomalies/0/index")
                        .asInt());
    }

    @Test
    void aSeasonMayGrowWithTheLevel() {
        double[] year = {.9, .85, 1, 1, 1, 1.1, 1.3, 1.25, 1.05, .9, .8, .9};
        IntToDoubleFunction months = at -> (100 + 3 * at) * year[at % 12];
        assertEquals(715, forecast(144, 12, months).get(1)[6], 3);
        assertEquals(List.of(), anomalies(144, months));
    }

    @Test
    void aStuckValueIsAnAnomalyAndTheReturnFromASpikeIsNone() {
        assertEquals(List.of(100), anomalies(140, day -> day >= 100 ? 12 : week(day)));
        assertEquals(List.of(50), anomalies(61, at -> at == 50 ? 7 : 0));
    }

    @Test
    void theBandOfEightyPercentHoldsAboutAsMany() {
        int inside = 0;
        for (int run = 0; run < 40; run++) {
            var values = IntStream.range(0, 425)
                    .mapToDouble(at -> 3 * Math.sin(at / 5.0) + random.nextGaussian())
                    .toArray();
            var bands = forecast(400, 25, at -> values[at]);
            inside += (int) IntStream.range(0, 25)
                    .filter(step -> bands.getFirst()[step] <= values[400 + step]
                            && values[400 + step] <= bands.getLast()[step])
                    .count();
        }
        assertEquals(800, inside, 70);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /v1/forecasts   | {'series': [1,2,3,4,5,6,7,8]}                           | 400 | horizon: is missing
            /v1/forecasts   | {'series': [], 'horizon': 1}                            | 400 | series: has 0 elements, allowed are 8 to 100000
            /v1/forecasts   | {'metric': 'queued', 'horizon': 1, 'quantiles': []}     | 400 | quantiles: has 0 elements
            /v1/forecasts   | {'series': [1,2,3,4,5,6,7,8], 'horizon': 1, 'season': 8} | 400 | season: is 8
            /v1/patterns    | {'series': [1,2,null]}                                  | 400 | series[2]: is null
            /v1/patterns    | {'series': [1,2,3,4,5,6,7,1e999]}                       | 400 | series[7]: is Infinity
            /v1/patterns    | {'series': [1,2,'NaN']}                                 | 400 | series[2]: is
            /v1/patterns    | {'metric': 'cpu'}                                       | 400 | allowed are queued, running, agents
            /v1/patterns    | {'metric': 'queued'}                                    | 409 | of the 8 values that are needed
            /v1/patterns    | {'metric': 'queued', 'model': 'prediction-v1'}          | 400 | is of type prediction
            /v1/assignments | {'tasks': [], 'agents': [{'name': 'a'}, {'name': 'a'}]} | 400 | agents[1].name: is 'a' for the second time
            /v1/embeddings  | {'input': []}                                           | 400 | input: has 0 elements
            /v1/models/..%2Fx/versions | x                                            | 400 | name: is '../x'
            """)
    void refusalsNameFieldAndLimit(String path, String body, int status, String words) {
        service.post(path, body).refused(status, words);
    }
}
