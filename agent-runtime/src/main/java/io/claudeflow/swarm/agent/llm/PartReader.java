package io.claudeflow.swarm.agent.llm;

import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads data that is too long for one request. The model takes notes on one part after the other, and the step's conversation then gets the notes
 * instead of the data. Notes that are still too long are read in the same way. Each part is stored when it is done, so that no later attempt
 * repeats it. Blocks.
 */
public final class PartReader {
    /** The share of a request's room that one part fills. The rest is for the instruction, for a repeated header, and for longer notes. */
    private static final double PART_SHARE = 0.8;
    private static final int MIN_ROOM_BYTES = 1_000;
    /** Data is read in parts only if both the data and the room for it are at least this share of the length of the rest of the prompt. */
    private static final double MIN_DATA_SHARE = 0.25;
    private static final int MAX_REFUSALS_IN_A_ROW = 8;
    private static final int MAX_INCOMPLETE_REPLIES = 3;
    /** Each level of notes has to be shorter than this share of the previous level, so that the number of levels is finite. */
    private static final double MAX_NOTES_SHARE = 0.8;

    private final Conversation conversation;
    private final Host host;
    private final @Nullable Integer context;
    /** The length of the longest text that the provider is likely to accept, in characters. */
    private int textLimit = Integer.MAX_VALUE;

    /** What the step provides. The flag {@code notes} says whether the data is the notes on earlier parts. */
    public interface Host {
        /** The prompt of the step's conversation. */
        Entry.Prompt prompt(Document data, boolean notes);

        Entry.Prompt partPrompt(Document data, boolean notes, String label);

        Model model(Document.@Nullable Attachment attachment);

        void finished(Entry.Part part);

        void warn(String warning);
    }

    /** Runs the step's conversation. */
    public interface Converser<T> {
        /** @param splits whether to throw PromptTooLongException instead of truncating a prompt that is too long */
        T converse(Entry.Prompt prompt, Document.@Nullable Attachment attachment, boolean splits) throws IOException;
    }

    /** Reads the data in parts in another way than with notes. */
    public interface Divider<T> {
        /** @param units how much of the data fits into one request */
        T read(int units) throws IOException;
    }

    public PartReader(Conversation conversation, Host host, @Nullable Integer context) {
        this.conversation = conversation;
        this.host = host;
        this.context = context;
    }

    /** Whether an earlier attempt has read parts of this data for the same task. */
    public boolean hasBegun(LongInput input) {
        return conversation.hasParts() && !conversation.parts(source(input)).isEmpty();
    }

    public <T> T run(LongInput first, Converser<T> converser) throws IOException {
        return run(first, converser, null);
    }

    /** @param divider takes over if the data is too long, unless the model has begun to take notes on it */
    public <T> T run(LongInput first, Converser<T> converser, @Nullable Divider<T> divider) throws IOException {
        var input = first;
        for (boolean notes = false;; notes = true) {
            var empty = host.prompt(new Document.Text(""), notes);
            long overhead = (long) empty.system().length() + empty.text().length();
            var room = context == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(Math.max(0, Turns.maxPromptChars(context) - overhead));
            if (!notes && (room.orElse(Long.MAX_VALUE) < Math.max(MIN_ROOM_BYTES, MIN_DATA_SHARE * overhead)
                    || input instanceof LongText && input.length() < MIN_DATA_SHARE * overhead)) {
                // It is the rest of the prompt that may be too long, and parts would not help with that.
                try {
                    return converse(input, false, converser, false);
                } catch (PromptTooLongException e) {
                    throw new NoAnswerException(
                            "the prompt leaves no room to read the document in parts, and " + e.getMessage());
                }
            }
            int fitting = Math.min(input.fitting(room), input instanceof LongText ? textLimit : Integer.MAX_VALUE);
            int units = Math.max(1, (int) (PART_SHARE * fitting));
            if (!hasBegun(input) && (conversation.hasReply() || input.length() <= fitting)) {
                try {
                    return converse(input, notes, converser, !conversation.hasReply());
                } catch (PromptTooLongException e) {
                    units = shrinkPartSize(input, input.length(), e);
                }
            }
            if (divider != null && !notes && !hasBegun(input)) {
                return divider.read(units);
            }
            var parts = read(input, notes, units);
            if (!notes) {
                host.warn("it is too long for one request, so the model has read it in " + parts.size()
                        + " parts, and merged its notes on them");
            }
            input = merged(parts, notes ? input.length() : Integer.MAX_VALUE);
        }
    }

    private <T> T converse(LongInput input, boolean notes, Converser<T> converser, boolean splits) throws IOException {
        var data = input.part(0, input.length());
        return converser.converse(host.prompt(data, notes), attachment(data), splits);
    }

    private static Document.@Nullable Attachment attachment(Document data) {
        return data instanceof Document.Attachment attached ? attached : null;
    }

    private String source(LongInput input) {
        return Sha256.hex(host.partPrompt(new Document.Text(""), false, "").text() + input.digest());
    }

    private static LongText merged(List<Entry.Part> parts, int earlierLength) {
        var text = parts.stream()
                .map(part -> PromptData.element("part", part.label(), part.notes()))
                .collect(Collectors.joining());
        if (parts.size() > 1 && text.length() > MAX_NOTES_SHARE * earlierLength || text.length() >= earlierLength) {
            throw new NoAnswerException(
                    "the notes on its parts are too long to be merged into one answer; ask for less, or use a model with a larger context");
        }
        return new LongText(text, false);
    }

    private List<Entry.Part> read(LongInput input, boolean notes, int maxUnits) throws IOException {
        var source = source(input);
        var done = conversation.parts(source);
        int from = done.isEmpty() ? 0 : done.getLast().to();
        int units = maxUnits;
        int refusals = 0;
        int incomplete = 0;
        while (from < input.length()) {
            // After a truncated reply the part is halved, which shortens its notes. Asking the model to be brief would lose some of the notes.
            int to = input.end(from, Math.max(1, units >> incomplete));
            try {
                var reply = ask(input, from, to, notes);
                if (!reply.incomplete()) {
                    var part = new Entry.Part(source, from, to, input.label(from, to), reply.text().strip(), null);
                    conversation.add(part);
                    host.finished(part);
                    from = to;
                    refusals = 0;
                    incomplete = 0;
                } else if (++incomplete == MAX_INCOMPLETE_REPLIES) {
                    throw new NoAnswerException(Replies.failure(reply, incomplete));
                }
            } catch (PromptTooLongException e) {
                if (to == input.end(from, 1) || ++refusals == MAX_REFUSALS_IN_A_ROW) {
                    throw new NoAnswerException(
                            "even a small part of it does not fit into one request: " + e.getMessage());
                }
                units = shrinkPartSize(input, to - from, e);
            }
        }
        return conversation.parts(source);
    }

    private int shrinkPartSize(LongInput input, int refusedUnits, PromptTooLongException refusal) {
        int units = Math.max(1, (int) (refusedUnits * refusal.fittingShare()));
        if (input instanceof LongText) {
            textLimit = (int) (units / PART_SHARE);
        }
        return units;
    }

    private Entry.Reply ask(LongInput input, int from, int to, boolean notes) throws IOException {
        var data = input.part(from, to);
        var partConversation = Conversation.unstored(host.partPrompt(data, notes, input.label(from, to)));
        // No context size is passed, because the part must never be truncated to fit the context.
        var turns = new Turns(partConversation, host.model(attachment(data)), null, attachment(data), true);
        turns.next(List.of(), null);
        turns.warnings().forEach(host::warn);
        return (Entry.Reply) partConversation.entries().getLast();
    }
}
