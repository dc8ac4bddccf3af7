package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.taskjson.conversation.ConversationPart;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.SavedFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TestRequestTest {

    private static final SavedFolder PASSED = new SavedFolder(null, "cGFzc2Vk", List.of(), "");

    private final World world = new World("Fixed.", "Now with a test.");

    private Conversation conversation() {
        return new Conversation(world, world.checkpoint);
    }

    private void ask() {
        assertEquals("Fixed.", world.run());
        var conversation = conversation();
        conversation.folder(PASSED);
        new TestRequest(conversation, "no test").ask(_ -> {});
    }

    @Test
    void theModelIsAskedOnceHoweverManyAttemptsThereAre() {
        ask();
        assertEquals("Now with a test.", world.run());
        new TestRequest(conversation(), "no test").ask(_ -> {});
        assertEquals("Now with a test.", world.run());
        assertEquals(2, world.requests.size());
    }

    @Test
    void aRequestInOtherWordsIsNotRepeatedButOneForAnotherReasonIs() {
        assertEquals("Fixed.", world.run());
        var conversation = conversation();
        conversation.add(Entry.Notice.of(Entry.Notice.Cause.TEST_REQUESTED,
                "Any words.\n\n" + PromptData.block("any name", "no test")));
        var added = new ArrayList<Entry>();

        new TestRequest(conversation, "no test").ask(added::add);
        assertEquals(0, added.size());

        new TestRequest(conversation, "only tests").ask(added::add);
        assertEquals(1, added.size());
    }

    @Test
    void aFollowUpIsAskedAgainForTheSameReason() {
        ask();
        world.run();
        var followUp = new Conversation(world, null);
        followUp.follow(conversation().entries(), "Go on.");
        var added = new ArrayList<Entry>();
        new TestRequest(followUp, "no test").ask(added::add);
        assertEquals(1, added.size());
    }

    @Test
    void aWithdrawalRestoresTheFilesAndTheAnswerThatHadPassed() {
        ask();
        world.run();
        var conversation = conversation();
        conversation.folder(new SavedFolder(null, "YnJva2Vu", List.of(), "",
                Objects.requireNonNull(conversation.folder()).passed(), false));
        for (var attempt : List.of(conversation, conversation())) {
            var before = new TestRequest(attempt, "no test").withdraw(_ -> {});
            assertEquals("Fixed.", ((Entry.Reply) before.getLast()).text());
            assertEquals(PASSED, conversation().folder());
        }
    }

    @Test
    void theStoredFormOfAFolderHasTheOneThatPassedOnlyAfterARequest() throws IOException {
        try (var golden = Objects
                .requireNonNull(getClass().getResourceAsStream("/golden/conversation-1-passed.json"))) {
            assertEquals(PASSED,
                    Objects.requireNonNull(
                            ConversationPart.parse(new String(golden.readAllBytes(), StandardCharsets.UTF_8)).folder())
                            .passed());
        }
        assertFalse(Json.write(PASSED).contains("passed"));
    }
}
