package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralVariables;
import io.claudeflow.swarm.mesh.neural.Recognition;
import io.claudeflow.swarm.mesh.neural.Recognition.Legibility;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import java.awt.Color;
import java.awt.Font;
import java.awt.Polygon;
import java.awt.RenderingHints;
import java.awt.geom.AffineTransform;
import java.awt.geom.Point2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads drawn pictures with the real models. {@code SWARM_TEST_RECOGNITION_MODELS} names their folder. */
@Tag("thorough")
@EnabledIfEnvironmentVariable(named = RecognitionIT.MODELS, matches = ".+")
class RecognitionIT {
    static final String MODELS = "SWARM_TEST_RECOGNITION_MODELS";
    /** Two spaces separate a label from the amount that is drawn at the right. */
    private static final List<String> RECEIPT = List.of("Corner Bakery Limited", "Date 09/02/2018 11:40",
            "Wholemeal bread  3.40", "Orange juice  12.75", "Total  16.15");
    private static final int LINE_PITCH = 44;
    private static final int AMOUNT_X = 520;

    @SuppressWarnings("NullAway.Init")
    private static TestService service;

    @BeforeAll
    static void start(@TempDir Path folder) {
        service = new TestService(MeshVertx.alone(), 0, folder,
                Map.of(NeuralVariables.RECOGNITION_MODELS, System.getenv(MODELS)));
        assertEquals("", service.declare(DeclaredModel.of(RecognitionApi.DETECTION_MODEL, "", ""),
                DeclaredModel.of(RecognitionApi.RECOGNITION_MODEL, "", "")));
    }

    @AfterAll
    static void stop() {
        service.close();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "8, 0", "-25, 0", "90, 270", "172, 180", "270, 90"})
    void aTurnedReceiptKeepsItsLinesAndItsBoxesPointIntoThePicture(int degrees, int rotation) throws IOException {
        var place = AffineTransform.getRotateInstance(Math.toRadians(degrees), 400, 400);
        place.translate(100, 300);

        var read = read(draw(800, 800, place, RECEIPT));

        assertEquals(String.join("\n", RECEIPT), read.text());
        assertEquals(List.of(800, 800, rotation, Legibility.LEGIBLE),
                List.of(read.width(), read.height(), read.rotation(), read.legibility()));
        assertTotalIsAt(place, read);
    }

    @Test
    void smallTextOnAHugePageIsReadAndPlacedInThePagesOwnPixels() throws IOException {
        var place = AffineTransform.getTranslateInstance(3_000, 2_500);
        place.scale(2, 2);
        var page = draw(5_000, 4_000, place, RECEIPT);
        // The frame keeps the service from cutting the margins off.
        var frame = page.createGraphics();
        frame.setColor(Color.BLACK);
        frame.drawRect(20, 20, 4_960, 3_960);

        var read = read(page);

        assertEquals(String.join("\n", RECEIPT), read.text());
        assertTotalIsAt(place, read);
    }

    @Test
    void aLineLongerThanOneRunOfTheModelLosesNoCharacter() throws IOException {
        var line = IntStream.range(0, 24).mapToObj(at -> "no" + (1_100 + 37 * at)).collect(Collectors.joining(" "));

        var read = read(draw(2_700, 100, AffineTransform.getTranslateInstance(20, 60), List.of(line)));

        assertEquals(line, read.text().replaceAll(" +", " "));
    }

    @Test
    void aBlankPageDiffersFromAnUnknownScript() throws IOException {
        var place = AffineTransform.getTranslateInstance(20, 60);
        var russian = List.of("ООО РОМАШКА", "Москва, улица Ленина, дом 12", "12.03.2024 14:22", "МОЛОКО  89.90",
                "Хлеб бородинский  45.00", "ИТОГО  134.90");

        assertEquals(new Recognition(RecognitionApi.RECOGNITION_MODEL, 700, 400, 0, Legibility.BLANK, "", List.of()),
                read(draw(700, 400, place, List.of())));
        assertEquals(Legibility.ILLEGIBLE, read(draw(700, 400, place, russian)).legibility());
    }

    @Test
    void aBodyThatIsNoPictureIsRefused() {
        var answer = service.post(RecognitionApi.PATH, "%PDF-1.7");

        answer.refused(422, "JPEG, PNG or GIF");
        assertEquals("UnreadablePicture", answer.json().path("code").asText());
    }

    @Test
    void aModelWithoutItsOwnCharactersDoesNotLoad(@TempDir Path folder) throws IOException {
        var file = Files.createSymbolicLink(folder.resolve("inference.onnx"),
                Path.of(System.getenv(MODELS), "PP-OCRv6_small_rec_onnx/inference.onnx"));
        try (var other = new TestService(Files.createDirectory(folder.resolve("volume")))) {
            var missing = other.declare(DeclaredModel.of("first", "text-recognition", file.toString()));
            Files.writeString(folder.resolve("inference.yml"), "PostProcess: {character_dict: [a, b]}");
            var wrong = other.declare(DeclaredModel.of("second", "text-recognition", file.toString()));

            assertTrue(missing.contains("needs its inference.yml"), missing);
            assertTrue(wrong.contains("it has 18710 classes, but its inference.yml describes 4"), wrong);
        }
    }

    private static void assertTotalIsAt(AffineTransform place, Recognition read) {
        var total = read.pieceAt(4, RECEIPT.getLast().indexOf("16.15") + 2).orElseThrow();
        var box = new Polygon();
        total.box().forEach(corner -> box.addPoint(corner.x(), corner.y()));
        assertEquals("16.15", total.text());
        assertTrue(box.contains(place.transform(new Point2D.Double(AMOUNT_X + 30, 4 * LINE_PITCH - 10), null)),
                total.toString());
    }

    private static Recognition read(BufferedImage picture) throws IOException {
        var file = new ByteArrayOutputStream();
        ImageIO.write(picture, "jpeg", file);
        return Json.MAPPER.treeToValue(
                service.send("POST", RecognitionApi.PATH + "?timeout=5m", TestService.agent("ada"), file.toByteArray())
                        .ok(),
                Recognition.class);
    }

    /** @param place moves the start of the first line to its place in the picture */
    private static BufferedImage draw(int width, int height, AffineTransform place, List<String> lines) {
        var picture = new BufferedImage(width, height, BufferedImage.TYPE_3BYTE_BGR);
        var canvas = picture.createGraphics();
        canvas.fillRect(0, 0, width, height);
        canvas.setRenderingHint(RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        canvas.setFont(new Font(Font.SANS_SERIF, Font.PLAIN, 26));
        canvas.setColor(Color.DARK_GRAY);
        canvas.transform(place);
        for (int at = 0; at < lines.size(); at++) {
            var parts = lines.get(at).split(" {2}");
            for (int part = 0; part < parts.length; part++) {
                canvas.drawString(parts[part], part * AMOUNT_X, at * LINE_PITCH);
            }
        }
        canvas.dispose();
        return picture;
    }
}
