package io.claudeflow.swarm.neural.training;

import io.claudeflow.swarm.neural.model.ModelType;
import io.claudeflow.swarm.neural.model.ModelVersion;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Samples in the order of time: the first 60 % are for training, the next 20 % for validation, and the last 20 % are held out. */
public sealed interface Dataset permits SeriesDataset, OutcomeDataset {
    /** Throws Invalid if there is too little or too much, or a model of that type cannot learn from it. */
    void check(ModelType type);

    /** These samples with as many of the earlier ones as a replica keeps. */
    Dataset after(@Nullable Dataset earlier);

    /** The samples from which a model like that version can learn; empty: there are too few. */
    Optional<Dataset> fitted(ModelVersion version);

    int inputs();

    int outputs();

    /** Whether the network works on the differences from the mean of its inputs. */
    boolean centred();

    List<Sample> samples(Part part);

    enum Part {
        TRAINING(0, 60),
        VALIDATION(60, 80),
        HELD_OUT(80, 100);

        private final int from;
        private final int to;

        Part(int from, int to) {
            this.from = from;
            this.to = to;
        }

        public int begin(int length) {
            return length * from / 100;
        }

        int end(int length) {
            return length * to / 100;
        }
    }

    /** Computes its numbers when asked, because windows of a series overlap. */
    interface Sample {
        /** @param width that of the model that is asked */
        float[] input(int width);

        float[] target();

        /** The unit in which errors count, so that series of any size weigh the same. */
        double scale();
    }
}
