package io.claudeflow.swarm.agent.llm;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.taskjson.conversation.ConversationPart;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.SavedFolder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entries of a conversation. An entry is durable when {@link #add} returns, unless the store postpones a prompt or a final answer. */
public final class Conversation {
    /** Beyond this many bytes, the entries of the checkpoint move to the shared memory, so that the ledger's writes stay small. */
    public static final int INLINE_BYTES = 8 << 10;
    static final String DROPPED = "[This output was dropped to make room.]";

    private final ConversationStore store;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Entry.Part> parts = new ArrayList<>();
    private final List<Entry> inline = new ArrayList<>();
    private @Nullable String earlier;
    private @Nullable SavedFolder folder;
    /** The checkpoint that was written last, because it is asked for again at the end. */
    private @Nullable ConversationPart written;
    private String writtenJson = "";

    /** @param checkpoint null: it is a new one */
    public Conversation(ConversationStore store, @Nullable String checkpoint) {
        this.store = store;
        if (checkpoint != null) {
            var last = ConversationPart.parse(checkpoint);
            last.all(store::read).forEach(this::remember);
            inline.addAll(last.entries());
            earlier = last.earlier();
            folder = last.folder();
        }
    }

    private void remember(Entry entry) {
        if (entry instanceof Entry.Part part) {
            parts.add(part);
            if (part.listing() == null) {
                entries.clear();
            }
        } else {
            entries.add(entry);
        }
    }

    /** The finished parts of that {@link Entry.Part#source}, in their order. */
    List<Entry.Part> parts(String source) {
        return parts.stream().filter(part -> part.source().equals(source)).toList();
    }

    /** A new conversation that has only the parts of this one, because they are paid for. */
    public Conversation restarted() {
        var fresh = new Conversation(store, null);
        parts.forEach(fresh::append);
        return fresh;
    }

    /** A conversation for one request, whose answer the caller stores. */
    static Conversation unstored(Entry.Prompt prompt) {
        var conversation = new Conversation(ConversationStore.NONE, null);
        conversation.add(prompt);
        return conversation;
    }

    public boolean isEmpty() {
        return parts.isEmpty() && entries.isEmpty();
    }

    boolean hasParts() {
        return !parts.isEmpty();
    }

    /** Whether the model has taken notes on parts, from which it then answers. */
    public boolean hasNotes() {
        return parts.stream().anyMatch(part -> part.listing() == null);
    }

    /** Whether the model has given some of its answer's lists in parts. */
    public boolean hasListings() {
        return parts.stream().anyMatch(part -> part.listing() != null);
    }

    /** Whether the model has been given nothing but its prompt, so that a request for a part can replace the conversation. */
    boolean isFirstRequest() {
        return !hasNotes() && all(Entry.Reply.class).allMatch(reply -> reply.calls().isEmpty())
                && all(Entry.Notice.class).allMatch(notice -> notice.kind() != Entry.Notice.Kind.FOLLOW_UP
                        && notice.cause() != Entry.Notice.Cause.CHECK_FAILED);
    }

    public boolean hasReply() {
        return all(Entry.Reply.class).findAny().isPresent();
    }

    /** Those from the prompt on. */
    public List<Entry> entries() {
        return Collections.unmodifiableList(entries);
    }

    public <T extends Entry> Stream<T> all(Class<T> kind) {
        return entries.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** The outputs of the calls that have waited for other tasks. */
    Stream<String> delegatedAnswers() {
        return IntStream.range(1, entries.size())
                .filter(at -> entries.get(at - 1) instanceof Entry.Awaiting)
                .mapToObj(entries::get)
                .filter(Entry.Called.class::isInstance)
                .map(called -> ((Entry.Called) called).output());
    }

    /** Those since the user's last message. */
    <T extends Entry> Stream<T> recent(Class<T> kind) {
        return entries.reversed()
                .stream()
                .takeWhile(entry -> !(entry instanceof Entry.Notice notice
                        && notice.kind() == Entry.Notice.Kind.FOLLOW_UP))
                .toList()
                .reversed()
                .stream()
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    public @Nullable SavedFolder folder() {
        return folder;
    }

    /** It is stored together with the next entry, so that what the conversation remembers is what the folder holds. */
    public void folder(SavedFolder saved) {
        folder = saved;
    }

    /** Begins with the entries of a finished conversation, and the user's next message. */
    public void follow(List<Entry> finished, String message) {
        finished.forEach(this::append);
        var pieces = finished.reversed()
                .stream()
                .takeWhile(entry -> entry instanceof Entry.Part part && part.listing() != null)
                .map(entry -> ((Entry.Part) entry).notes())
                .toList();
        if (!pieces.isEmpty()) {
            var _ = append(new Entry.Notice(Entry.Notice.Kind.CONTINUE,
                    PromptData.block("your answer, which you gave in pieces", String.join("\n", pieces.reversed()))));
        }
        add(new Entry.Notice(Entry.Notice.Kind.FOLLOW_UP, message));
    }

    /** Throws NoAnswerException if the conversation is too long to be stored. */
    void add(Entry entry) {
        var json = extend(entry);
        boolean leadsToNoEffect = entry instanceof Entry.Prompt
                || entry instanceof Entry.Reply reply && reply.calls().isEmpty();
        if (!leadsToNoEffect || folder != null || HeadAndTail.length(json) > CheckpointData.MAX_BYTES
                || !store.postpone(json, inline.stream().anyMatch(one -> !(one instanceof Entry.Prompt)))) {
            store.checkpoint(shortened(json));
        }
    }

    /** Returns the next checkpoint. */
    private String append(Entry entry) {
        return shortened(extend(entry));
    }

    private String extend(Entry entry) {
        remember(entry);
        if (entry instanceof Entry.Part part && part.listing() == null) {
            // The prompt that was refused would only take room in the checkpoint.
            inline.removeIf(other -> !(other instanceof Entry.Part));
        }
        inline.add(entry);
        return json();
    }

    /** Moves the entries to the shared memory if they are long, and returns what is left for the checkpoint. */
    private String shortened(String whole) {
        var json = whole;
        if (HeadAndTail.length(json) > INLINE_BYTES && store.keep(Sha256.hex(json), json)) {
            earlier = Sha256.hex(json);
            inline.clear();
            json = json();
        }
        for (int at = 0; HeadAndTail.length(json) > CheckpointData.MAX_BYTES; at++) {
            if (at == inline.size()) {
                throw new NoAnswerException(
                        "the conversation is longer than the 64 KiB of a checkpoint, and no shared memory takes it;"
                                + " give the SwarmCluster spec.memory, or make room there");
            }
            // This attempt keeps the output. Only a later one would miss it.
            if (inline.get(at) instanceof Entry.Called called && called.output().length() > DROPPED.length()) {
                inline.set(at,
                        new Entry.Called(called.call(), DROPPED, called.error(), List.of(Entry.Called.Loss.ALL)));
                json = json();
            }
        }
        return json;
    }

    /** The content of the checkpoint. */
    public String json() {
        var part = new ConversationPart(ConversationPart.FORMAT, earlier, List.copyOf(inline), folder);
        if (!part.equals(written)) {
            writtenJson = Json.write(part);
            written = part;
        }
        return writtenJson;
    }

    /** Whether the model has been given that prompt, as its first message or as a follow-up. */
    public boolean hasPrompt(Entry.Prompt prompt, boolean ignoresReports) {
        var given = AnswerForm.removedFrom(prompt.text());
        return Stream
                .concat(all(Entry.Prompt.class).map(Entry.Prompt::text),
                        all(Entry.Notice.class).map(Entry.Notice::text))
                .map(AnswerForm::removedFrom)
                .anyMatch(text -> text.equals(given)
                        || ignoresReports && PromptData.withoutReports(text).equals(PromptData.withoutReports(given)));
    }
}
