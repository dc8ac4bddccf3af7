package io.claudeflow.swarm.agent.llm;

import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.Entry.Notice.Cause;
import io.claudeflow.swarm.taskjson.conversation.SavedFolder;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks a model for a test that proves its patch, and takes the conversation's files back to that patch if nothing that passes has come of it. */
public final class TestRequest {

    private static final String REQUEST = "Your patch has passed the check, but it is not proven. A patch is proven if the check fails when only the patch's test files are applied, and passes with the whole patch."
            + " Your files are as you left them. If the task changes behaviour, make sure that your patch has that change, and add a test that the check runs and that fails without it."
            + " If the work needs no test, as for documentation, a refactoring or a problem that is already fixed, leave your files as they are and say why."
            + " In both cases, end with your complete answer in the form that the task asks for, because it replaces your earlier one.\n\n";
    private static final Entry.Notice WITHDRAWN = Entry.Notice.of(Cause.TEST_WITHDRAWN,
            "Your changes since the request for a test have failed the check, weakened tests or removed the patch, so they were undone.");

    private final Conversation conversation;
    private final Entry.Notice request;

    /** @param reason why the patch is not proven. It differs from that of an earlier vote */
    public TestRequest(Conversation conversation, String reason) {
        this.conversation = conversation;
        request = Entry.Notice.of(Cause.TEST_REQUESTED, REQUEST + PromptData.block("result of the check", reason));
    }

    /** Adds the request unless an earlier attempt has, and remembers the files that have passed. */
    public void ask(Consumer<Entry> added) {
        if (conversation.hasReply() && earlierRequest().isEmpty()) {
            Optional.ofNullable(conversation.folder())
                    .ifPresent(folder -> conversation.folder(folder.withPassed(folder.withPassed(null))));
            conversation.add(request);
            added.accept(request);
        }
    }

    /** Restores the files that had passed. Call it before the folder is opened. Returns the entries from before the request. */
    public List<Entry> withdraw(Consumer<Entry> added) {
        var entries = List.copyOf(conversation.entries());
        int asked = earlierRequest().map(entries::lastIndexOf).orElse(-1);
        if (asked >= 0 && !(entries.getLast() instanceof Entry.Notice last && last.cause() == Cause.TEST_WITHDRAWN)) {
            Optional.ofNullable(conversation.folder()).map(SavedFolder::passed).ifPresent(conversation::folder);
            conversation.add(WITHDRAWN);
            added.accept(WITHDRAWN);
        }
        return asked < 0 ? entries : entries.subList(0, asked);
    }

    /** The task that this one continues may have had the same request. */
    private Optional<Entry.Notice> earlierRequest() {
        return conversation.recent(Entry.Notice.class)
                .filter(told -> PromptData.reportTheSame(told, request))
                .findFirst();
    }
}
