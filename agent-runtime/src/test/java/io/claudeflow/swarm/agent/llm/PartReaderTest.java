package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.agent.adapter.schema.JsonSchemas;
import io.claudeflow.swarm.agent.llm.ConversationLoop.CutPolicy;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.mesh.agent.v1.PauseEnd;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.taskjson.conversation.ConversationPart;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The model adds up all numbers that are written as {@code =N}, so a part that is lost or read twice gives another sum. */
class PartReaderTest implements PartReader.Host {
    private static final Pattern NUMBER = Pattern.compile("=(\\d+)");

    private final World store = new World();
    private final List<String> answered = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private int refused;
    private int longestRequest = 3_000;
    private int crashAfterAnswers = -1;
    private @Nullable Integer context;
    private UnaryOperator<String> notes = sum -> sum + " ".repeat(40) + ".";

    private static LongText lines(int count) {
        return new LongText(IntStream.rangeClosed(1, count)
                .mapToObj(number -> "The line has =" + number + ".\n")
                .collect(Collectors.joining()), false);
    }

    @Override
    public Entry.Prompt prompt(Document data, boolean ofNotes) {
        return new Entry.Prompt(ModelApi.CHAT, "",
                "Add.\n\n" + PromptData.block("item", ((Document.Text) data).text()), null);
    }

    @Override
    public Entry.Prompt partPrompt(Document data, boolean ofNotes, String label) {
        return new Entry.Prompt(ModelApi.CHAT, "", prompt(data, ofNotes).text() + "\n" + label, null);
    }

    @Override
    public Model model(Document.@Nullable Attachment attachment) {
        return (_, request) -> answer(request);
    }

    private Model.Answer answer(JsonNode request) {
        var text = String.join("", request.findValuesAsText("content"));
        if (answered.size() == crashAfterAnswers) {
            crashAfterAnswers = -1;
            throw new IllegalStateException("crash");
        } else if (text.length() > longestRequest) {
            refused++;
            return new Model.Answer(400, "{\"error\": {\"message\": \"prompt is too long: %d tokens > %d maximum\"}}"
                    .formatted(text.length(), longestRequest), 0);
        }
        answered.add(text);
        var sum = "=" + NUMBER.matcher(text).results().mapToLong(found -> Long.parseLong(found.group(1))).sum();
        return new Model.Answer(200,
                "{\"choices\": [{\"finish_reason\": \"stop\", \"message\": {\"content\": \"%s\"}}]}"
                        .formatted(text.endsWith("%") ? notes.apply(sum) : sum),
                0);
    }

    @Override
    public void finished(Entry.Part part) {
        assertEquals(part, ConversationPart.parse(String.valueOf(store.checkpoint)).all(store::read).getLast());
    }

    @Override
    public void warn(String warning) {
        warnings.add(warning);
    }

    private String read(LongText text) throws IOException {
        return read(text, new Conversation(store, store.checkpoint));
    }

    private String read(LongText text, Conversation conversation) throws IOException {
        return new PartReader(conversation, this, context).run(text, (prompt, _, splits) -> {
            var work = new Assignment(prompt, List.of(), null, 5, context, PauseEnd.getDefaultInstance(), false, null,
                    "", splits);
            return ((ConversationLoop.Answered) new ConversationLoop(conversation, work, model(null), new JsonSchemas(),
                    CutPolicy.ASK_AGAIN)
                    .run(_ -> {})).text();
        });
    }

    @Test
    void aTextThatFitsTakesOneCall() throws IOException {
        assertEquals("=55", read(lines(10)));
        assertEquals(List.of(1, 0), List.of(answered.size(), warnings.size()));
    }

    @Test
    void notesThatDoNotFitAreMergedInLevelsAndNothingIsLost() throws IOException {
        assertEquals("=12502500", read(lines(5_000)));
        assertTrue(answered.stream().filter(text -> text.contains("<part name")).count() > 1);
        assertEquals(1, refused);
        assertEquals(1, warnings.size());
    }

    @Test
    void withAKnownContextNoCallIsRefused() throws IOException {
        context = 1_000;
        assertEquals("=500500", read(lines(1_000)));
        assertEquals(0, refused);
    }

    @Test
    void neitherACrashNorARetryRepeatsAFinishedPart() throws IOException {
        var whole = new PartReaderTest();
        whole.read(lines(500));
        for (int calls = 0; calls < whole.answered.size(); calls++) {
            var crashing = new PartReaderTest();
            crashing.crashAfterAnswers = calls;
            assertThrows(IllegalStateException.class, () -> crashing.read(lines(500)));
            var stored = new Conversation(crashing.store, crashing.store.checkpoint);
            assertEquals("=125250", crashing.read(lines(500), calls % 2 == 0 ? stored : stored.restarted()));
            assertEquals(500,
                    crashing.answered.stream()
                            .flatMap(String::lines)
                            .filter(line -> line.startsWith("The line"))
                            .count(),
                    "after " + calls);
        }
        int paid = whole.answered.size();
        assertEquals("=125250", whole.read(lines(500)));
        assertEquals(paid, whole.answered.size());
    }

    @Test
    void theNotesOnOtherContentAreNotUsed() throws IOException {
        read(lines(500));
        assertEquals("=125751", read(lines(501), new Conversation(store, store.checkpoint).restarted()));
    }

    @Test
    void notesThatDoNotShrinkAndAProviderThatTakesNothingEndTheStep() {
        notes = sum -> sum + " long".repeat(450);
        assertTrue(String.valueOf(assertThrows(NoAnswerException.class, () -> read(lines(500))).getMessage())
                .contains("too long to be merged"));
        var refusing = new PartReaderTest();
        refusing.longestRequest = 10;
        assertTrue(String.valueOf(assertThrows(NoAnswerException.class, () -> refusing.read(lines(500))).getMessage())
                .contains("even a small part"));
    }

    @Test
    void aPartInsideATableBeginsWithItsHeader() {
        var markdown = new LongText("Title\n\n| a |\n| --- |\n| 1 |\n| 2 |\n\nEnd", false);
        assertEquals(new Document.Text("| a |\n| --- |\n| 2 |\n\nEnd"),
                markdown.part(markdown.text().indexOf("| 2"), markdown.length()));
        assertEquals(new Document.Text("End"), markdown.part(markdown.text().indexOf("End"), markdown.length()));
        assertEquals(new Document.Text("a,b\n3,4\n"), new LongText("a,b\n1,2\n3,4\n", true).part(8, 12));
    }

    @Test
    void storedPartsAreUsed() throws IOException {
        store.checkpoint = Files.readString(Path.of("src/test/resources/golden/conversation-1-parts.json"));
        assertEquals("=1003", read(lines(2)));
        assertEquals(2, answered.size());
    }
}
