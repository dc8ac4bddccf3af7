package io.claudeflow.swarm.agent.recognition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.agent.artifact.ArtifactStore;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.documents.DocumentReader;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.mesh.neural.Recognition;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PictureReaderTest {
    private static final byte[] PIXEL = Base64.getDecoder()
            .decode("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==");
    /** If the key changes, all kept recognitions are lost. */
    private static final String KEY = "90306c362b0866836d53eb23670140426018cc730635bfac8e6418cc03e92ce0";
    private static final PictureText TOTAL = new PictureText.Read("Total  34,73");

    @AutoClose
    private final DocumentReader documents = new DocumentReader(() -> true, _ -> {});
    private final RunOutput output = new RunOutput(_ -> {});
    private final Map<String, String> kept = new HashMap<>();
    private String golden = "";
    private String modelDigest = "";
    private boolean full;
    private boolean fresh;
    private int requests;

    private final ArtifactStore memory = (path, content, _) -> {
        var key = path.substring(path.lastIndexOf('/') + 1);
        if (content != null && !full) {
            kept.put(key, new String(content, StandardCharsets.UTF_8));
        }
        return kept.containsKey(key)
                ? Future.succeededFuture(kept.getOrDefault(key, "").getBytes(StandardCharsets.UTF_8))
                : Future.failedFuture(
                        new SwarmException(content == null ? ErrorCode.NOT_FOUND : ErrorCode.INVALID, "refused"));
    };

    @BeforeEach
    void readGolden() throws IOException {
        golden = Files.readString(Path.of("src/test/resources/golden/recognition-1.json")).strip();
    }

    private List<DocumentImage> pictures(String name) throws IOException {
        return documents.pictures(name, FileVersion.of(PIXEL), new DocumentReader.Options(false, false, 0));
    }

    private PictureReader reader(TextRecognizer neural, boolean keeps) {
        return new PictureReader(
                new PictureReader.Services(neural, modelDigest, new RecognitionQueue(1, () -> 0, () -> {}), memory),
                "task", keeps, fresh, output);
    }

    private PictureText read(String name, String recognition, boolean keeps) throws IOException {
        return reader(_ -> {
            requests++;
            return Future.succeededFuture(Json.read(recognition, Recognition.class));
        }, keeps).read(pictures(name).getFirst(), () -> true);
    }

    @Test
    void aPictureIsReadOnceWhateverItIsCalled() throws IOException {
        assertEquals(List.of(TOTAL, TOTAL), List.of(read("a.png", golden, true), read("b.png", golden, true)));
        assertEquals(1, requests);
        assertEquals(Map.of(KEY, golden), kept);
    }

    @Test
    void aFreshStepReadsThePictureAgain() throws IOException {
        assertEquals(TOTAL, read("a.png", golden, true));
        fresh = true;
        assertEquals(new PictureText.Read("Sum  34,73"), read("a.png", golden.replace("Total", "Sum"), true));
    }

    @Test
    void anotherModelReadsThePictureAgain() throws IOException {
        assertEquals(TOTAL, read("a.png", golden, true));
        modelDigest = "other";
        assertEquals(new PictureText.Read("Sum  34,73"), read("a.png", golden.replace("Total", "Sum"), true));
    }

    @Test
    void aFullMemoryLosesNoText() throws IOException {
        full = true;
        assertEquals(TOTAL, read("a.png", golden, true));
    }

    @Test
    void nothingIsKeptWithoutReuseOfAnIllegiblePictureOrWithASecret() throws IOException {
        assertEquals(TOTAL, read("a.png", golden, false));
        assertTrue(read("a.png", golden.replace("LEGIBLE", "ILLEGIBLE"), true) instanceof PictureText.Unread);
        output.mask(new SecretMask(Map.of("PIN", "correct-horse")));
        assertEquals(new PictureText.Read("***  34,73"), read("a.png", golden.replace("Total", "correct-horse"), true));
        assertEquals(Map.of(), kept);
    }

    /** A step that is stopped as soon as it waits. */
    private record StoppedStep(AtomicBoolean running, boolean hasTimedOut) implements ItemPictures.Step {
        @Override
        public boolean isRunning() {
            return running.get();
        }

        @Override
        public void waits() {
            running.set(false);
        }
    }

    private Map<Integer, PictureText> readUntilStopped(boolean byTimeout) throws IOException {
        try (var item = new ItemPictures(reader(_ -> Promise.<Recognition>promise().future(), true),
                new StoppedStep(new AtomicBoolean(true), byTimeout))) {
            return item.read(pictures("a.png"));
        }
    }

    @Test
    void aTimeoutLeavesThePictureUnreadAndAnyOtherStopLeavesItToTheNextAttempt() throws IOException {
        assertEquals(Map.of(0, PictureReader.STOPPED), readUntilStopped(true));
        assertThrows(CancellationException.class, () -> readUntilStopped(false));
    }
}
