package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.DocumentMemory;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentAnswersTest {

    private static World withoutSight(int status, boolean hasText) {
        var world = new World("Done.").first(status, "{'error':{'message':'this model does not support image input'}}");
        world.attachment = new Document.Attachment("the pictures of page 2", "",
                List.of(new Document.Media("page 2", "image/jpeg", FileVersion.of(new byte[1]), "placeholder")), 1,
                hasText);
        return world;
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 404, 500})
    void aModelWithoutPicturesGetsTheTextAndEveryAttemptWarns(int status) {
        var world = withoutSight(status, true);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertEquals("Done.", world.run());
            assertTrue(world.warnings.getFirst().contains("refused the pictures of page 2"), world.warnings::toString);
        }
        assertEquals(List.of(true, false),
                world.requests.stream().map(request -> request.toString().contains("placeholder")).toList());
        assertTrue(String.valueOf(assertThrows(NoAnswerException.class, withoutSight(status, false)::run).getMessage())
                .contains("page 2"));
    }

    @Test
    void aRefusalAfterAReplyDoesNotMeanThatTheModelTakesNoPictures() {
        assertTrue(assertThrows(NoAnswerException.class, withoutSight(400, false)::run).picturesRefused());
        var world = new World(">read a", "Done.");
        world.attachment = withoutSight(400, false).attachment;
        world.turns = 1;
        assertThrows(SwarmException.class, world::run);
        world.turns = 40;
        world.first(400, "{'error':{'message':'the request is invalid'}}");
        assertFalse(assertThrows(NoAnswerException.class, world::run).picturesRefused());
    }

    @ParameterizedTest
    @CsvSource({"CHAT, application/pdf, file, /file/file_data", "CHAT, image/png, image_url, /image_url/url",
        "RESPONSES, application/pdf, input_file, /file_data", "RESPONSES, image/png, input_image, /image_url",
        "MESSAGES, application/pdf, document, /source/data", "MESSAGES, image/png, image, /source/data"})
    void eachRequestHasTheAttachmentInTheFormOfItsApi(ModelApi api, String mediaType, String type, String pointer) {
        var world = new World(">read a", "done");
        world.api = api;
        world.attachment = new Document.Attachment("a", mediaType, FileVersion.of(new byte[]{1, 2, 3}), "placeholder",
                1);
        world.run();
        var sent = DocumentMemory.send(world.attachment, world.lastRequest(), () -> true, JsonValues::parse)
                .orElseThrow();
        assertEquals(List.of((api == ModelApi.MESSAGES ? "" : "data:" + mediaType + ";base64,") + "AQID"),
                sent.findValues("content")
                        .stream()
                        .flatMap(JsonNode::valueStream)
                        .filter(part -> part.path("type").asText().equals(type))
                        .map(part -> part.at(pointer).asText())
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Here it is: {\"a\": \"x\"}", "{\"a\": \"x\ny\"}", "```json\n{\"a\": \"x ```y```\"}\n```"})
    void anAnswerMayBeUntidy(String text) {
        assertTrue(JsonValues.inAnswer(text).orElseThrow().path("a").asText().startsWith("x"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"There are none, see page [3]", "Either {\"a\": 1} or {\"a\": 2}", "[1, {\"a\": 2}"})
    void aPartOfAnAnswerIsNone(String text) {
        assertEquals(Optional.empty(), JsonValues.inAnswer(text));
    }
}
