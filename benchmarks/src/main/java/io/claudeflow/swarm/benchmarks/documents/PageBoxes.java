package io.claudeflow.swarm.benchmarks.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.documents.DocumentReader;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.PictureKind;
import io.claudeflow.swarm.documents.page.Box;
import io.claudeflow.swarm.documents.page.RecognizedText;
import io.claudeflow.swarm.documents.page.ShownDocument;
import io.claudeflow.swarm.documents.source.Lookup;
import io.claudeflow.swarm.documents.source.Place;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.neural.Recognition;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines of JSON with the {@code path} of a document and an {@code answer}, looks the values up, and prints their boxes. It writes the picture of
 * each page with a value to PATH.PAGE.jpg. The argument is the folder of the recognitions. For a scan that has none, it writes the picture to be
 * recognised there, as KEY.picture, and expects KEY.json in its next run.
 */
final class PageBoxes {
    /** @param box null: the page gave none */
    record Value(String pointer, Place place, @Nullable Box box) {}

    /** The time for opening the document, and for reading and drawing one page. The processor time is that of the converter process. */
    record Time(long millis, long processorMillis) {}

    record Reply(List<Value> values, List<Time> times) {}

    private Path recognitions = Path.of("");

    void main(String[] arguments) throws IOException {
        recognitions = Path.of(arguments[0]);
        for (var line = IO.readln(); line != null; line = IO.readln()) {
            var request = Json.read(line, JsonNode.class);
            IO.println(Json.write(reply(request.path("path").asText(), request.path("answer"))));
        }
    }

    private Reply reply(String path, JsonNode answer) throws IOException {
        var file = FileVersion.of(Path.of(path));
        var found = Lookup.inDocument(answer, MissingNode.getInstance(), passages(path, file)).found();
        var placesByPage = found.entrySet()
                .stream()
                .filter(entry -> entry.getValue().file().isEmpty())
                .collect(Collectors.groupingBy(entry -> Math.max(1, entry.getValue().page())));
        var reply = new Reply(new ArrayList<>(), new ArrayList<>());
        for (var onPage : placesByPage.entrySet()) {
            long start = System.nanoTime();
            long processorStart = converterMillis();
            var document = ShownDocument.open(path, file, "");
            var page = document.page(onPage.getKey());
            var scan = page.image().filter(image -> image.kind() == PictureKind.SCAN);
            if (scan.isPresent()) {
                page = page.with(Json.read(Files.readString(kept(scan.get(), ".json")), RecognizedText.class));
            }
            var picture = document.picture(page);
            reply.times()
                    .add(new Time(Duration.ofNanos(System.nanoTime() - start).toMillis(),
                            converterMillis() - processorStart));
            Files.write(Path.of(path + "." + page.number() + ".jpg"), picture);
            for (var entry : onPage.getValue()) {
                var box = page.boxOf(entry.getValue(), answer.at(entry.getKey()).asText());
                reply.values().add(new Value(entry.getKey(), entry.getValue(), box.orElse(null)));
            }
        }
        return reply;
    }

    /** Returns the text as an agent reads it, or nothing while a recognition is missing. */
    private List<Passage> passages(String path, FileVersion file) throws IOException {
        var options = new DocumentReader.Options(false, false, 0);
        try (var reader = new DocumentReader(() -> true, _ -> {})) {
            var passages = new ArrayList<>(reader.passages(path, file, options));
            boolean complete = true;
            for (var scan : reader.pictures(path, file, options)) {
                if (scan.kind() != PictureKind.SCAN) {
                    continue;
                } else if (Files.exists(kept(scan, ".json"))) {
                    passages.set(scan.passage(), Passage.ofRecognized(scan.file(), scan.page(),
                            Json.read(Files.readString(kept(scan, ".json")), Recognition.class).text()));
                } else {
                    Files.write(kept(scan, ".picture"), scan.render(() -> true));
                    complete = false;
                }
            }
            return complete ? passages : List.of();
        }
    }

    private Path kept(DocumentImage scan, String ending) throws IOException {
        return recognitions.resolve(Sha256.hex(scan.identity()) + ending);
    }

    private static long converterMillis() {
        return ProcessHandle.current()
                .children()
                .mapToLong(child -> child.info().totalCpuDuration().orElse(Duration.ZERO).toMillis())
                .sum();
    }
}
