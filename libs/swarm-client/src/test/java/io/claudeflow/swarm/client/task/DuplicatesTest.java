package io.claudeflow.swarm.client.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.SameContent;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DuplicatesTest {
    /** Tasks have this form, so it must not change. */
    private static final Map<String, String> STORED = Map.of("swarm.claudeflow.io/duplicates",
            "{\"b.pdf\":[\"a copy.pdf\",\"z/b.pdf\"]}");

    private static FileVersion file(int content) {
        return FileVersion.of(new byte[]{(byte) content});
    }

    private static JsonNode run(String item, String phase) {
        return JsonNodeFactory.instance.objectNode().put("item", item).put("phase", phase);
    }

    private static Map<String, String> annotations(List<String> group) {
        var originals = new TreeMap<String, String>();
        group.stream().skip(1).forEach(name -> originals.put(name, group.getFirst()));
        return new Duplicates(originals).annotations();
    }

    @Test
    void theShortestNameOfEqualFilesIsTheItem() throws IOException {
        assertEquals(STORED, annotations(SameContent
                .groups(Map.of("a copy.pdf", file(1), "b.pdf", file(1), "c.pdf", file(2), "z/b.pdf", file(1)))
                .getFirst()));
    }

    @Test
    void aDuplicateFailsWithItsItemAndIsLeftOutWithIt() {
        var task = JsonNodeFactory.instance.objectNode();
        STORED.forEach(task.withObject("/metadata/annotations")::put);
        var duplicates = Duplicates.of(new KubeObject(task));
        assertEquals(List.of("a copy.pdf Failed b.pdf", "b.pdf Failed ", "c.pdf Completed ", "z/b.pdf Failed b.pdf"),
                duplicates.addTo(List.of(run("b.pdf", "Failed"), run("c.pdf", "Completed")))
                        .stream()
                        .map(run -> String.join(" ", run.path("item").asText(), run.path("phase").asText(),
                                run.path("duplicateOf").asText()))
                        .toList());
        assertEquals(1, duplicates.addTo(List.of(run("c.pdf", "Completed"))).size());
    }

    @Test
    void theAnnotationFitsAnObjectOfKubernetes() {
        var names = IntStream.range(0, 10_000).mapToObj(at -> "x".repeat(90) + at).toList();
        var groups = Duplicates.fitting(names);
        assertEquals(names, groups.stream().flatMap(List::stream).toList());
        int length = String.join("", annotations(groups.getFirst()).values()).length();
        assertTrue(length > 150_000 && length < 200_000, "" + length);
    }
}
