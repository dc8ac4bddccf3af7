package io.claudeflow.swarm.neural.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.claudeflow.swarm.neural.adapter.volume.VolumeStore;
import io.claudeflow.swarm.neural.training.SeriesDataset;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredRoundsTest {
    @Test
    void samplesAndTheirLastRoundOfFormatOneAreRead() {
        var volume = new VolumeStore(Path.of("src/test/resources/golden/volume-1/models"));
        var samples = volume.read("m", SampleStore.DOCUMENT).orElseThrow();

        assertEquals(50, assertInstanceOf(SeriesDataset.class, samples.data()).series().getFirst().length);
        assertEquals(Map.of(0, samples.revision()), volume.read("m", Aggregator.LEARNED).orElseThrow().revisions());
    }
}
