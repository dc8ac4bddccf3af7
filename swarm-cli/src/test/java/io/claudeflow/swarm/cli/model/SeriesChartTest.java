package io.claudeflow.swarm.cli.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.tables.series.SeriesFile;
import io.claudeflow.swarm.tables.series.TimeAxis;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;

class SeriesChartTest {
    @Test
    void theNameOfAColumnStaysTextAndEachAnomalyIsMarked() throws Exception {
        var series = new SeriesFile.Series("<script>&", new TimeAxis(TimeAxis.Unit.NUMBER, 1, 1),
                new double[]{1, 1, 9, 1}, _ -> false);
        var patterns = JsonInput
                .read("", "{\"anomalies\": [{\"index\": 2, \"value\": 9}]}".getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
        var svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(
                        SeriesChart.patterns(series, patterns).getBytes(StandardCharsets.UTF_8)));
        assertTrue(svg.getElementsByTagName("title").item(0).getTextContent().startsWith("<script>&: "));
        assertEquals(1, svg.getElementsByTagName("circle").getLength());
    }
}
