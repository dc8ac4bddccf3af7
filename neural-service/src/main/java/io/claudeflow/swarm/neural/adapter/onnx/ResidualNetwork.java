package io.claudeflow.swarm.neural.adapter.onnx;

import static io.claudeflow.swarm.neural.model.Signature.ANY;

import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Engine;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.training.Dataset;
import io.claudeflow.swarm.neural.training.Learner;
import io.claudeflow.swarm.neural.training.Statistics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/**
 * The network {@code y = x linear + relu(x hidden) output}. Ridge regression gives {@code linear}; Adam (Kingma and Ba, 2015) fits the
 * rest to what that leaves, beginning with nothing. It has no biases, so its forecasts do not depend on the unit of a series. A step of
 * training is an ordinary ONNX graph that takes and returns the weights.
 */
public final class ResidualNetwork implements Learner {
    private static final int HIDDEN = 128;
    private static final int BATCH = 64;
    private static final int REGRESSION_BATCH = 2_048;
    /** Per sample. */
    private static final double[] PENALTIES = {1e-4, 1e-3, 1e-2, 0.1, 0.3, 1, 3};
    private static final double RATE = 1e-3;
    private static final double BETA_1 = 0.9;
    private static final double BETA_2 = 0.999;
    private static final double EPSILON = 1e-8;
    private static final String MEAN = ".mean";
    private static final String SQUARE = ".square";

    private final Engine engine;

    public ResidualNetwork(Engine engine) {
        this.engine = engine;
    }

    @Override
    public List<List<Tensor>> coldStarts(Dataset data) {
        return ridge(statistics(data, Dataset.Part.TRAINING)).stream().map(ResidualNetwork::untrained).toList();
    }

    @Override
    public byte[] regression(Statistics training, Statistics validation, boolean centred) {
        var best = ridge(training).stream()
                .min(Comparator.comparingDouble(linear -> error(linear, validation)))
                .orElseThrow(() -> Limits.invalid("samples", "have no solution"));
        return export(training.inputs(), training.outputs(), centred, untrained(best));
    }

    /** The squared error, less a constant: the trace of W'(X'X W - 2 X'Y). */
    private static double error(DMatrixRMaj linear, Statistics sums) {
        var product = CommonOps_DDRM.mult(DMatrixRMaj.wrap(sums.inputs(), sums.inputs(), sums.xx()), linear,
                linear.createLike());
        return IntStream.range(0, sums.xy().length)
                .mapToDouble(at -> linear.get(at) * (product.get(at) - 2 * sums.xy()[at]))
                .sum();
    }

    @Override
    public Statistics statistics(Dataset data, Dataset.Part part) {
        var samples = data.samples(part);
        var xx = new double[data.inputs() * data.inputs()];
        var xy = new double[data.inputs() * data.outputs()];
        var graph = new GraphBuilder();
        var transposed = graph.apply("Transpose", graph.input("x", ANY, data.inputs()));
        graph.output("xx", graph.apply("MatMul", transposed, "x"), data.inputs(), data.inputs());
        graph.output("xy", graph.apply("MatMul", transposed, graph.input("y", ANY, data.outputs())), data.inputs(),
                data.outputs());
        try (var session = engine.open(graph.build())) {
            samples.stream()
                    .gather(Gatherers.windowFixed(REGRESSION_BATCH))
                    .map(some -> session.run(batch(data, some)))
                    .forEach(products -> {
                        add(xx, products.getFirst().floats());
                        add(xy, products.getLast().floats());
                    });
        }
        return new Statistics(samples.size(), xx, xy);
    }

    /** The weights for each penalty. */
    private static List<DMatrixRMaj> ridge(Statistics sums) {
        var xy = DMatrixRMaj.wrap(sums.inputs(), sums.outputs(), sums.xy());
        var solutions = new ArrayList<DMatrixRMaj>();
        for (double penalty : PENALTIES) {
            var penalised = DMatrixRMaj.wrap(sums.inputs(), sums.inputs(), sums.xx().clone());
            IntStream.range(0, sums.inputs()).forEach(at -> penalised.add(at, at, penalty * sums.samples()));
            var linear = xy.createLike();
            if (CommonOps_DDRM.solveSPD(penalised, xy, linear)) {
                solutions.add(linear);
            }
        }
        return solutions;
    }

    private static void add(double[] sum, float[] values) {
        Arrays.setAll(sum, at -> sum[at] + values[at]);
    }

    /** The state: {@code linear}, then each layer with Adam's two moments. */
    private static List<Tensor> untrained(DMatrixRMaj linear) {
        var random = new Random(0);
        var state = new ArrayList<>(List.of(matrix("linear", linear.numRows, linear.numCols, linear::get)));
        for (var layer : List.of(
                matrix("hidden", linear.numRows, HIDDEN, _ -> random.nextGaussian() / Math.sqrt(linear.numRows)),
                matrix("output", HIDDEN, linear.numCols, _ -> 0))) {
            var zeros = new float[layer.floats().length];
            state.addAll(List.of(layer, Tensor.of(layer.name() + MEAN, zeros, layer.shape()),
                    Tensor.of(layer.name() + SQUARE, zeros, layer.shape())));
        }
        return state;
    }

    private static Tensor matrix(String name, int rows, int columns, IntToDoubleFunction element) {
        var values = new float[rows * columns];
        for (int at = 0; at < values.length; at++) {
            values[at] = (float) element.applyAsDouble(at);
        }
        return Tensor.of(name, values, rows, columns);
    }

    @Override
    public List<Tensor> epoch(Dataset data, List<Tensor> state, int epoch) {
        var samples = new ArrayList<>(data.samples(Dataset.Part.TRAINING));
        Collections.shuffle(samples, new Random(epoch));
        var next = new ArrayList<>(state);
        var trained = next.subList(1, next.size());
        int step = epoch * Math.ceilDiv(samples.size(), BATCH);
        try (var session = engine.open(step(data, state))) {
            for (var some : samples.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
                step++;
                double rate = RATE / Math.sqrt(epoch + 1) * Math.sqrt(1 - Math.pow(BETA_2, step))
                        / (1 - Math.pow(BETA_1, step));
                var inputs = new ArrayList<>(trained);
                inputs.addAll(batch(data, some));
                inputs.add(Tensor.of("rate", new float[]{(float) rate}));
                var outputs = session.run(inputs).iterator();
                trained.replaceAll(before -> outputs.next().named(before.name()));
            }
        }
        return next;
    }

    /** Forward, backward and Adam, for the squared error. */
    private static byte[] step(Dataset data, List<Tensor> state) {
        var graph = new GraphBuilder();
        graph.constant(state.getFirst());
        state.stream().skip(1).forEach(tensor -> graph.input(tensor.name(), tensor.shape()));
        graph.input("rate");
        var x = graph.input("x", ANY, data.inputs());
        var active = activations(graph, x);
        var error = graph.apply("Sub", forward(graph, x, active), graph.input("y", ANY, data.outputs()));
        var back = graph.apply("Mul", graph.apply("MatMul", error, graph.apply("Transpose", "output")),
                graph.apply("Sign", active));
        adam(graph, "hidden", graph.apply("MatMul", graph.apply("Transpose", x), back), data.inputs(), HIDDEN);
        adam(graph, "output", graph.apply("MatMul", graph.apply("Transpose", active), error), HIDDEN, data.outputs());
        return graph.build();
    }

    private static void adam(GraphBuilder graph, String layer, String gradient, long... shape) {
        var mean = decayed(graph, layer + MEAN, gradient, BETA_1);
        var square = decayed(graph, layer + SQUARE, graph.apply("Mul", gradient, gradient), BETA_2);
        var direction = graph.apply("Div", mean,
                graph.apply("Add", graph.apply("Sqrt", square), graph.constant(EPSILON)));
        graph.output("next." + layer, graph.apply("Sub", layer, graph.apply("Mul", direction, "rate")), shape);
        graph.output("next." + layer + MEAN, mean, shape);
        graph.output("next." + layer + SQUARE, square, shape);
    }

    private static String decayed(GraphBuilder graph, String before, String now, double decay) {
        return graph.apply("Add", graph.apply("Mul", before, graph.constant(decay)),
                graph.apply("Mul", now, graph.constant(1 - decay)));
    }

    private static String activations(GraphBuilder graph, String x) {
        return graph.apply("Relu", graph.apply("MatMul", x, "hidden"));
    }

    private static String forward(GraphBuilder graph, String x, String active) {
        return graph.apply("Add", graph.apply("MatMul", x, "linear"), graph.apply("MatMul", active, "output"));
    }

    @Override
    public byte[] export(Dataset data, List<Tensor> state) {
        return export(data.inputs(), data.outputs(), data.centred(), state);
    }

    private static byte[] export(int inputs, int outputs, boolean centring, List<Tensor> state) {
        var graph = new GraphBuilder();
        state.stream()
                .filter(tensor -> !tensor.name().endsWith(MEAN) && !tensor.name().endsWith(SQUARE))
                .forEach(graph::constant);
        var x = graph.input("x", ANY, inputs);
        var centre = centring
                ? graph.apply("MatMul", x,
                        graph.constant(matrix("average", inputs, 1, _ -> 1.0 / inputs)))
                : graph.constant(0);
        var centred = graph.apply("Sub", x, centre);
        graph.output("y", graph.apply("Add", forward(graph, centred, activations(graph, centred)), centre), ANY,
                outputs);
        return graph.build();
    }

    /** The tensors {@code x} and {@code y}, centred and scaled. */
    private static List<Tensor> batch(Dataset data, List<Dataset.Sample> samples) {
        var x = new float[samples.size() * data.inputs()];
        var y = new float[samples.size() * data.outputs()];
        for (int row = 0; row < samples.size(); row++) {
            var sample = samples.get(row);
            var input = sample.input(data.inputs());
            double sum = 0;
            for (float value : input) {
                sum += value;
            }
            double centre = data.centred() ? sum / input.length : 0;
            standardise(input, centre, sample.scale(), x, row);
            standardise(sample.target(), centre, sample.scale(), y, row);
        }
        return List.of(Tensor.of("x", x, samples.size(), data.inputs()),
                Tensor.of("y", y, samples.size(), data.outputs()));
    }

    private static void standardise(float[] values, double centre, double scale, float[] into, int row) {
        for (int at = 0; at < values.length; at++) {
            into[row * values.length + at] = (float) ((values[at] - centre) / scale);
        }
    }
}
