package io.claudeflow.swarm.agent.executor.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.agent.recognition.PictureText;
import io.claudeflow.swarm.agent.recognition.RecognizedDocument;
import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.PictureKind;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StepPicturesTest {
    private static final PictureText FOOTER = new PictureText.Read(
            "Nordlicht GmbH\nIBAN DE89 3704 0044 0532 0130 00 Hamburg");
    private static final List<Passage> PAGES = IntStream.rangeClosed(1, 9)
            .mapToObj(page -> new Passage("", page, "Total", false))
            .toList();

    private final List<Integer> readPages = new ArrayList<>();

    /** Each kind is on a page of its own. */
    private StepPictures ofPdf(String file, boolean takesPdf, PictureKind... kinds) {
        var source = new DocumentImage.Source("a.pdf", FileVersion.of(new byte[0]), null);
        return new StepPictures(
                IntStream.range(0, kinds.length)
                        .mapToObj(at -> new DocumentImage(at, file, at + 1, kinds[at], source))
                        .toList(),
                pictures -> {
                    pictures.forEach(picture -> readPages.add(picture.page()));
                    return pictures.stream().collect(Collectors.toMap(DocumentImage::passage, _ -> FOOTER));
                }, true, takesPdf);
    }

    private static JsonNode json(String text) {
        return Json.read(text, JsonNode.class);
    }

    private List<Integer> pagesReadFor(StepPictures pictures, String missing) {
        readPages.clear();
        var _ = pictures.withInsets(RecognizedDocument.of(PAGES, Map.of()), json(missing).valueStream().toList());
        return List.copyOf(readPages);
    }

    @Test
    void aPictureWithinTextIsReadOnlyForAValueThatItMayHave() {
        var sent = ofPdf("", true, PictureKind.LOGO, PictureKind.LETTERHEAD);
        assertEquals(List.of(), pagesReadFor(sent, "[]"));
        assertEquals(List.of(2), pagesReadFor(sent, "[34.73, \"2024-05-06\"]"));
        assertEquals(List.of(1, 2), pagesReadFor(sent, "[\"Nordlicht\"]"));
        assertEquals(List.of(), pagesReadFor(ofPdf("", false, PictureKind.LOGO), "[\"Nordlicht\"]"));
    }

    @Test
    void onlyTheEndsOfALongDocumentAreRead() {
        var kinds = PAGES.stream().map(_ -> PictureKind.LETTERHEAD).toArray(PictureKind[]::new);
        assertEquals(List.of(1, 2, 8, 9), pagesReadFor(ofPdf("", false, kinds), "[1]"));
    }

    @Test
    void anEmptyValueIsDoubtedOnlyBesideALetterheadThatTheModelDidNotGet() {
        var empty = json("{\"seller\": null}");
        assertEquals(Optional.empty(), ofPdf("", false, PictureKind.LOGO).doubtOfEmptyValue(empty, PAGES));
        assertEquals(Optional.empty(), ofPdf("", true, PictureKind.LETTERHEAD).doubtOfEmptyValue(empty, PAGES));
        var asText = ofPdf("", false, PictureKind.LETTERHEAD);
        assertEquals(Optional.empty(), asText.doubtOfEmptyValue(json("{\"seller\": \"A\"}"), PAGES));
        assertEquals(List.of(), readPages);
        assertTrue(asText.doubtOfEmptyValue(empty, PAGES).orElseThrow().contains("on page 1, which the model did not"));
    }

    @Test
    void aScannedPageIsAlwaysReadButAScanAttachedToAPdfIsNot() {
        assertTrue(ofPdf("", false, PictureKind.SCAN).needsScans());
        assertFalse(ofPdf("receipt.png", false, PictureKind.SCAN).needsScans());
    }
}
