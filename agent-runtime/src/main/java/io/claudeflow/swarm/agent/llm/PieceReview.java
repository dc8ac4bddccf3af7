package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.agent.llm.PatchPieces.Piece;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.mesh.agent.OutputLimits;
import io.claudeflow.swarm.mesh.agent.PatchReview;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reviews a patch that is too long for one request. The model gets each piece in a call of its own, and the calls run side by side. An objection to any
 * piece is an objection to the patch. Each verdict is stored when it arrives, so that no later attempt pays for it again. Blocks.
 */
public final class PieceReview {
    private static final String ON_A_PIECE = "The patch is too long for one request, so you see only one piece of it, and other reviewers read the"
            + " other pieces. Judge only the lines of this piece, and name the file if you object. Do not object because something is missing here,"
            + " such as a definition, a test, the new place of removed code, or the rest of the request: assume that another piece has it.";
    private static final String ALL_FILES = "files of the whole patch";
    private static final int MAX_FILE_LIST_CHARS = 2_000;
    /** As many as a divided failure has parts at most. The model gateway lets calls wait if the provider takes fewer. */
    private static final int MAX_OPEN_CALLS = 64;
    private static final int MIN_PIECE_CHARS = 500;
    /** Shortening the other data adds a note to each of its blocks. */
    private static final int MARGIN_CHARS = 300;

    private final ListCalls calls;
    private final PatchPieces pieces;
    /** Whether the pieces lack files that an earlier review has accepted. */
    private final boolean isReduced;
    private final String finding;
    private final JsonNode schema;
    /** The prompts with an empty patch, for the whole patch and for one of several pieces. */
    private final Entry.Prompt forWhole;
    private final Entry.Prompt forPiece;
    private final String source;

    /** @param maxChars the most characters of the request, which the piece was made to fit */
    private record Call(Piece piece, Entry.Prompt prompt, long maxChars) {}

    private sealed interface Outcome {}

    private record Answered(Piece piece, JsonNode verdict) implements Outcome {}

    private record TooLong(Piece piece, long maxChars) implements Outcome {}

    private record Failed(RuntimeException cause) implements Outcome {}

    /**
     * @param finding see {@link PatchReview#FINDING}; empty if there is none
     * @param schema that of the review's answer
     * @param accepted what {@link #accepted} has returned in earlier reviews of the same request. These diffs are not read again, unless the
     *        review has to judge a finding, which may be about any file
     */
    public PieceReview(ListCalls calls, String patch, String finding, JsonNode schema, Set<String> accepted) {
        this.calls = calls;
        this.finding = finding;
        this.schema = schema;
        var all = new PatchPieces(patch);
        pieces = finding.isEmpty() ? all.without(accepted) : all;
        isReduced = pieces.patch().length() < patch.length();
        forWhole = calls.host().prompt(null, Map.of(PatchReview.PATCH, ""), schema);
        var files = ToolRunner.cut(String.join("\n", all.files(all.whole())), MAX_FILE_LIST_CHARS);
        forPiece = calls.prompt(null, Map.of(PatchReview.PATCH, "", ALL_FILES, files), schema, ON_A_PIECE);
        source = Sha256.hex(forWhole.text() + pieces.patch());
    }

    /** The most characters of a request, as far as the model's context is known. */
    public static long maxChars(@Nullable Integer context) {
        return context == null ? Integer.MAX_VALUE : Turns.maxPromptChars(context);
    }

    /** The most characters of a request, after the provider has refused that prompt. */
    public static long maxChars(Entry.Prompt refused, PromptTooLongException refusal) {
        return (long) (length(refused) * refusal.fittingShare());
    }

    public static long length(Entry.Prompt prompt) {
        return (long) prompt.system().length() + prompt.text().length();
    }

    /**
     * Returns the combined verdict as JSON. If a call fails and no piece has an objection, it throws that call's failure.
     *
     * @param maxChars the most characters of a request
     * @param whole whether the text is the whole of a patch that the ledger has only in part
     */
    public String run(long maxChars, boolean whole) {
        var waiting = new ArrayDeque<Call>();
        unread().forEach(piece -> waiting.addAll(plan(piece, maxChars)));
        var failure = ask(waiting);
        var verdicts = stored().stream().map(PieceReview::verdict).toList();
        var objections = verdicts.stream().filter(verdict -> verdict.path("objects").asBoolean()).toList();
        if (failure != null && objections.isEmpty()) {
            throw failure;
        }
        var result = JsonNodeFactory.instance.objectNode()
                .put(PatchReview.WHOLE_PATCH, whole && failure == null)
                .put("objects", !objections.isEmpty())
                .put("needsTest", verdicts.stream().anyMatch(verdict -> verdict.path("needsTest").asBoolean()))
                .put("requested", isRequested());
        return result.put("reason", reason(objections.isEmpty() ? verdicts.subList(0, 1) : objections)).toString();
    }

    /** The digests of the files' diffs that this review has read wholly, and in pieces without an objection. Call it after {@link #run}. */
    public Set<String> accepted() {
        var doubtful = new ArrayList<>(unread());
        stored().stream()
                .filter(part -> verdict(part).path("objects").asBoolean())
                .forEach(part -> doubtful.add(new Piece(part.from(), part.to())));
        return pieces.diffs()
                .stream()
                .filter(diff -> doubtful.stream()
                        .noneMatch(piece -> Math.max(piece.from(), diff.from()) < Math.min(piece.to(), diff.to())))
                .map(pieces::digest)
                .collect(Collectors.toSet());
    }

    /** Only a piece with a file that the finding names shows whether the request needs that change. If there is none, all pieces have to agree. */
    private boolean isRequested() {
        var named = stored().stream()
                .filter(part -> pieces.files(new Piece(part.from(), part.to())).stream().anyMatch(finding::contains))
                .toList();
        return (named.isEmpty() ? stored() : named).stream()
                .allMatch(part -> verdict(part).path("requested").asBoolean());
    }

    private static JsonNode verdict(Entry.Part part) {
        return JsonValues.parse(part.notes()).orElseThrow();
    }

    private static String reason(List<JsonNode> verdicts) {
        var reasons = verdicts.stream().map(verdict -> verdict.path("reason").asText()).distinct();
        return ShortText.of(reasons.collect(Collectors.joining(" ")), OutputLimits.MAX_EXPECTATION_CHARS);
    }

    private List<Entry.Part> stored() {
        return calls.conversation().parts(source).stream().sorted(Comparator.comparingInt(Entry.Part::from)).toList();
    }

    /** The gaps between the pieces that earlier attempts have finished. */
    private List<Piece> unread() {
        var gaps = new ArrayList<Piece>();
        int from = 0;
        for (var part : stored()) {
            gaps.add(new Piece(from, part.from()));
            from = part.to();
        }
        gaps.add(new Piece(from, pieces.patch().length()));
        return gaps;
    }

    private List<Call> plan(Piece unread, long maxChars) {
        int patchChars = pieces.patch().length();
        if (!isReduced && unread.equals(pieces.whole()) && patchChars <= OutputLimits.MAX_PATCH_CHARS) {
            var frame = shortened(forWhole, maxChars, patchChars);
            if (length(frame) + patchChars <= maxChars) {
                return List.of(new Call(unread, filled(frame, unread), maxChars));
            }
        }
        var frame = shortened(forPiece, maxChars, OutputLimits.MAX_PATCH_CHARS);
        int room = (int) Math.min(OutputLimits.MAX_PATCH_CHARS, maxChars - length(frame));
        if (room < MIN_PIECE_CHARS) {
            throw new NoAnswerException("the model's context has no room for a piece of the patch");
        }
        return pieces.divide(unread, room)
                .stream()
                .map(piece -> new Call(piece, filled(frame, piece), maxChars))
                .toList();
    }

    /** Shortens the data beside the patch to make room for the patch, but leaves that data half of the request. */
    private Entry.Prompt shortened(Entry.Prompt frame, long maxChars, int patchChars) {
        long room = Math.max(maxChars / 2, maxChars - patchChars);
        if (length(frame) <= room) {
            return frame;
        }
        var text = PromptData.fitted(frame.text(), room - frame.system().length() - MARGIN_CHARS);
        if (!text.equals(frame.text())) {
            calls.host().warn("the data beside the patch is shortened, so that the review fits the model's context");
        }
        return new Entry.Prompt(frame.api(), frame.system(), text, frame.model());
    }

    private Entry.Prompt filled(Entry.Prompt frame, Piece piece) {
        var text = frame.text()
                .replace(PromptData.block(PatchReview.PATCH, ""),
                        PromptData.block(PatchReview.PATCH, pieces.text(piece)));
        return new Entry.Prompt(frame.api(), frame.system(), text, frame.model());
    }

    /** Makes the calls, and returns the first failure. After a failure no call begins, but the open calls are awaited, because they are paid for. */
    private @Nullable RuntimeException ask(Deque<Call> waiting) {
        var outcomes = new ExecutorCompletionService<Outcome>(Thread::startVirtualThread);
        RuntimeException failure = null;
        for (int open = 0; open > 0 || failure == null && !waiting.isEmpty(); open--) {
            for (; failure == null && open < MAX_OPEN_CALLS && !waiting.isEmpty(); open++) {
                var call = waiting.remove();
                var _ = outcomes.submit(() -> ask(call));
            }
            switch (next(outcomes).resultNow()) {
                case Answered(var piece, var verdict) -> calls.store(
                        new Entry.Part(source, piece.from(), piece.to(), pieces.label(piece), verdict.toString(),
                                null));
                case TooLong(var piece, var maxChars) -> waiting.addAll(plan(piece, maxChars));
                case Failed(var cause) -> failure = failure == null ? cause : failure;
            }
        }
        return failure;
    }

    /** Runs on a thread of its own, and so must not use the step's conversation. */
    private Outcome ask(Call call) {
        try {
            return new Answered(call.piece(),
                    calls.ask(call.prompt(), null, schema, true, ConversationLoop.CutPolicy.ASK_AGAIN));
        } catch (PromptTooLongException e) {
            return new TooLong(call.piece(), Math.min(call.maxChars() - 1, maxChars(call.prompt(), e)));
        } catch (NoAnswerException | SwarmException e) {
            return new Failed(e);
        }
    }

    /** Returns a call that has an outcome. Throws if the step is stopped, or a call has ended by a defect. */
    private static Future<Outcome> next(ExecutorCompletionService<Outcome> outcomes) {
        try {
            var ended = outcomes.take();
            if (ended.state() == Future.State.FAILED) {
                throw new IllegalStateException(ended.exceptionNow());
            }
            return ended;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }
}
