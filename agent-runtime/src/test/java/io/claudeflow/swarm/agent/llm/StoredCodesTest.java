package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredCodesTest {
    private static String golden(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/golden/conversation-1-" + name + ".json"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"codes", "sentences"})
    void entriesHaveTheirCodesWhetherTheseOrOnlyTheReleasedSentencesAreStored(String name) throws IOException {
        var stored = new Conversation(ConversationStore.NONE, golden(name));

        assertEquals(List.copyOf(EnumSet.range(Entry.Notice.Cause.CHECK_FAILED, Entry.Notice.Cause.PICTURES_REFUSED)),
                stored.all(Entry.Notice.class).map(Entry.Notice::cause).toList());
        assertEquals(List.of(Entry.Called.Loss.values()),
                stored.all(Entry.Called.class)
                        .flatMap(called -> Stream.of(Entry.Called.Loss.values()).filter(called::lacks))
                        .toList());
        assertTrue(Objects.requireNonNull(stored.folder()).unsaved());
    }

    @Test
    void theCodesAreWrittenAsTheyWereStored() throws IOException {
        assertEquals(JsonValues.parse(golden("codes")),
                JsonValues.parse(new Conversation(ConversationStore.NONE, golden("codes")).json()));
    }

    @Test
    void theRemindersHaveKindsThatRelease050Reads() throws IOException {
        var world = new World("<function=read>{}</function>", "No.", "No.");
        world.expectsPatch = true;
        world.run();

        var written = new Conversation(world, world.checkpoint).all(Entry.Notice.class)
                .map(notice -> new Entry.Notice(notice.kind(), "any words", notice.cause()))
                .toList();
        assertEquals(new Conversation(ConversationStore.NONE, golden("reminders")).entries(), written);
    }

    @Test
    void theRequestToRestoreDroppedCodeIsReadAndWrittenWithItsCause() throws IOException {
        var stored = new Conversation(ConversationStore.NONE, golden("dropped"));

        assertEquals(List.of(Entry.Notice.of(Entry.Notice.Cause.CODE_DROPPED, "any words")), stored.entries());
        assertEquals(JsonValues.parse(golden("dropped")), JsonValues.parse(stored.json()));
    }

    @Test
    void aRefusedKeyIsKnownByTheProvidersAnswer() {
        assertTrue(Replies.refusesKey(new Model.Answer(401, "{}", 0)));
        assertFalse(Replies.refusesKey(new Model.Answer(429, "{}", 0)));
    }
}
