package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.agent.llm.AnswerFormat.OpenObjects;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.TokenEstimate;
import io.claudeflow.swarm.kit.text.JsonText;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.Entry.Called.Loss;
import io.claudeflow.swarm.taskjson.conversation.Entry.Notice.Cause;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Asks the model for its next reply, and keeps the conversation within the model's context. */
final class Turns {
    private static final int CHARS_PER_TOKEN = 3;
    /** Beyond this share of the context, too little is left for the answer. */
    private static final double FULL = 0.8;
    private static final int HASH_DIGITS = 16;
    /** It is stored so that a later attempt still warns. It is sent inside the first message, because some models need alternating roles. */
    private static final Entry.Notice NO_PICTURES = Entry.Notice.of(Cause.PICTURES_REFUSED,
            "The pictures could not be attached. Use only the text, and do not guess what they show.");
    /** The values of {@code max_tokens} for Messages, in rising order. */
    private static final List<Integer> LIMITS = List.of(ProviderQuirks.USUAL_MAX_TOKENS, 16_384,
            ProviderQuirks.DEFAULT_MAX_TOKENS, 64_000);
    /** With one of these options, the user has chosen a format, or has given the model tools of the provider. */
    private static final List<String> FORMAT_OPTIONS = List.of("response_format", "text/format", "output_config/format",
            "grammar", "json_schema", "guided_json", "structured_outputs", "tools", "web_search_options");

    private final Conversation conversation;
    private final Model model;
    private final Document.@Nullable Attachment attachment;
    private final @Nullable Integer context;
    private final boolean splits;
    /** The most characters of the first message. It shrinks when the provider says that they do not fit. */
    private long promptChars;
    /** The {@link Entry.Reply#prefix} of the request that was built last. */
    private String prefix = "";
    /** The lowest of the {@link #LIMITS} that the provider has refused. */
    private int refusedLimit = Integer.MAX_VALUE;
    private boolean picturesRefused;
    private boolean breakpointsRefused;

    /** @param splits whether a first request that is too long throws PromptTooLongException, instead of being cut */
    Turns(Conversation conversation, Model model, @Nullable Integer context, Document.@Nullable Attachment attachment,
            boolean splits) {
        this.splits = splits;
        this.attachment = attachment;
        this.conversation = conversation;
        this.model = model;
        this.context = context;
        promptChars = context == null ? Long.MAX_VALUE : maxPromptChars(context);
    }

    static long maxPromptChars(int context) {
        return (long) (FULL * context * CHARS_PER_TOKEN);
    }

    /**
     * Adds the next reply. Throws a SwarmException if the provider or the gateway refuses the call.
     *
     * @param schema the schema from which the response format is derived; null: the request has none
     */
    void next(List<Tool> tools, @Nullable JsonNode schema) {
        var prompt = (Entry.Prompt) conversation.entries().getFirst();
        var dialect = Dialect.of(prompt.api());
        if (context != null && estimate() > FULL * context) {
            // Ollama would cut the prompt without an error.
            var _ = dropOutput();
        }
        var answer = model.call(prompt.api(), request(dialect, prompt, tools, schema));
        while (refusesLimit(prompt, answer)) {
            refusedLimit = limit();
            answer = model.call(prompt.api(), request(dialect, prompt, tools, schema));
        }
        if (answer.status() / 100 == 4 && answer.body().contains("prompt_cache_") && !breakpointsRefused
                && CacheMarks.caching(prompt) == ProviderQuirks.Caching.BREAKPOINTS) {
            // A proxy may serve OpenAI's models without these fields.
            breakpointsRefused = true;
            answer = model.call(prompt.api(), request(dialect, prompt, tools, schema));
        }
        while (answer.status() / 100 == 4
                && ProviderQuirks.Refusal.of(answer.status(), answer.body()) == ProviderQuirks.Refusal.CONTEXT) {
            if (splits && !conversation.hasReply()) {
                throw new PromptTooLongException(JsonValues.errorMessage(answer.body()));
            }
            if (!dropOutput() && !shortenPrompt(prompt)) {
                throw new NoAnswerException(
                        "the conversation does not fit into the model's context, even without the output of tools: "
                                + Replies.explain(answer));
            }
            answer = model.call(prompt.api(), request(dialect, prompt, tools, schema));
        }
        if (attachment != null && splits && !conversation.hasReply()
                && AttachmentRefusals.hasTooManyPictures(answer, attachment)) {
            throw new PromptTooLongException("the provider takes fewer pictures in one request");
        }
        if (attachment != null && !lacksPictures() && !hasKnownCause(answer)
                && AttachmentRefusals.mayBeRefusal(answer)) {
            if (!attachment.optional()) {
                var reason = AttachmentRefusals.explain(answer, attachment);
                // A model that has replied takes pictures.
                throw attachment.isPdf() || conversation.hasReply()
                        ? new NoAnswerException(reason)
                        : NoAnswerException.ofRefusedPictures(reason);
            }
            picturesRefused = true;
            next(tools, schema);
            return;
        }
        var reply = Replies.read(prompt.api(), answer, prefix);
        if (picturesRefused && !hasNoticeOnPictures()) {
            conversation.add(NO_PICTURES);
        }
        conversation.add(schema == null ? reply : AnswerDates.converted(reply, schema));
    }

    private boolean lacksPictures() {
        return picturesRefused || hasNoticeOnPictures();
    }

    private boolean hasNoticeOnPictures() {
        return conversation.all(Entry.Notice.class).anyMatch(notice -> notice.cause() == Cause.PICTURES_REFUSED);
    }

    private boolean anOutputLacks(Loss loss) {
        return conversation.all(Entry.Called.class).anyMatch(called -> called.lacks(loss));
    }

    /** Whether the request was refused for something else than its attachment. */
    private static boolean hasKnownCause(Model.Answer answer) {
        return Replies.refusal(answer)
                .filter(refusal -> refusal.affectsAllCalls() || refusal == ProviderQuirks.Refusal.MALFORMED)
                .isPresent();
    }

    /** The response format of the next request; empty: it has none. */
    private Optional<JsonNode> format(Entry.Prompt prompt, JsonNode schema) {
        boolean repairs = conversation.recent(Entry.Notice.class)
                .anyMatch(notice -> notice.kind() == Entry.Notice.Kind.REPAIR);
        if (!repairs && (FORMAT_OPTIONS.stream().anyMatch(option -> hasOption(prompt, option))
                || conversation.recent(Entry.Reply.class).anyMatch(Turns::mayBeSpoiledByFormat))) {
            return Optional.empty();
        }
        if (CacheMarks.models(prompt).stream().noneMatch(name -> ProviderQuirks.isClaude(prompt.api(), name))) {
            return AnswerFormat.of(schema, OpenObjects.STAY_OPEN)
                    .or(() -> repairs ? Optional.of(ProviderSchemas.withoutLimits(schema)) : Optional.empty());
        }
        return AnswerFormat.of(schema, repairs ? OpenObjects.ARE_CLOSED : OpenObjects.PREVENT_FORMAT);
    }

    /** With a format, some servers return no text for a model that thinks, or only white space, or an error instead of the text. */
    private static boolean mayBeSpoiledByFormat(Entry.Reply reply) {
        return reply.incomplete() && (reply.text().isBlank() || reply.has(Entry.Flaw.Kind.MALFORMED));
    }

    /** @param path the name of an option, or a path such as {@code text/format} */
    private static boolean hasOption(Entry.Prompt prompt, String path) {
        return Optional.ofNullable(prompt.model())
                .map(AgentModel.Choice::options)
                .flatMap(JsonValues::parse)
                .filter(options -> !options.at("/" + path).isMissingNode())
                .isPresent();
    }

    private ObjectNode request(Dialect dialect, Entry.Prompt prompt, List<Tool> tools, @Nullable JsonNode schema) {
        var request = JsonNodeFactory.instance.objectNode();
        var messages = dialect.begin(request, prompt.system());
        var first = messages.addObject()
                .put("role", "user")
                .put("content", sent(prompt) + (lacksPictures() ? "\n\n" + NO_PICTURES.text() : ""));
        tools.forEach(tool -> dialect.tool(request.withArrayProperty("tools").addObject(), tool));
        prefix = "";
        extendPrefix(request.toString());
        var entries = conversation.entries();
        int dropped = dropped();
        var calls = List.<Entry.Call>of();
        // Nothing may come between a paused turn and its continuation, so notices wait until the turn has ended.
        var notices = new ArrayList<String>();
        boolean paused = false;
        for (int at = 1; at < entries.size(); at++) {
            switch (entries.get(at)) {
                case Entry.Reply reply when reply.raw() != null -> {
                    boolean same = reply.prefix() == null || reply.prefix().equals(prefix);
                    var raw = JsonValues.parse(reply.raw()).orElseThrow();
                    if (at < dropped && LongArguments.in(reply)) {
                        LongArguments.shorten(raw);
                        extendPrefix(Conversation.DROPPED);
                        same = false;
                    }
                    dialect.reply(messages, raw, same);
                    calls = reply.calls();
                    paused = reply.has(Entry.Flaw.Kind.PAUSED) && calls.isEmpty();
                }
                case Entry.Called called -> {
                    var output = at < dropped && droppable(called) ? Conversation.DROPPED : called.output();
                    dialect.result(messages, calls.get(called.call()), output, called.error());
                    extendPrefix(output);
                    if (called.call() == calls.size() - 1) {
                        sendNotices(dialect, messages, notices);
                    }
                }
                case Entry.Notice notice when notice.cause() != Cause.PICTURES_REFUSED -> {
                    notices.add(notice.text());
                    if (!paused) {
                        sendNotices(dialect, messages, notices);
                    }
                }
                default -> {
                    // The model is not told of the other entries.
                }
            }
        }

        var marks = new CacheMarks(prompt.api(),
                breakpointsRefused ? ProviderQuirks.Caching.AUTOMATIC : CacheMarks.caching(prompt));
        marks.markShared(first, prompt.system());
        if (attachment != null && !lacksPictures()) {
            for (var media : attachment.media()) {
                if (attachment.media().size() > 1) {
                    dialect.caption(first, "The picture of " + JsonText.quoted(media.name()) + ":");
                }
                dialect.attach(first, media);
            }
        }
        // Without tools there is rarely another turn.
        if (!tools.isEmpty()) {
            marks.markEnd(messages);
        } else if (!hasOption(prompt, "prompt_cache_options")) {
            marks.limitToMarks(request);
        }
        // The gateway adds the default.
        if (choosesLimit(prompt) && limit() != ProviderQuirks.DEFAULT_MAX_TOKENS) {
            request.put("max_tokens", limit());
        }
        Optional.ofNullable(schema)
                .flatMap(given -> format(prompt, given))
                .ifPresent(format -> dialect.format(request, format));
        return request;
    }

    private static void sendNotices(Dialect dialect, ArrayNode messages, List<String> notices) {
        notices.forEach(text -> dialect.notice(messages, text));
        notices.clear();
    }

    /** Messages requires a limit for the answer, which the user may have chosen. */
    private static boolean choosesLimit(Entry.Prompt prompt) {
        return prompt.api() == ModelApi.MESSAGES && !hasOption(prompt, "max_tokens");
    }

    /** The limit grows after an answer that was cut off, and shrinks if the model or its context has no room for it. */
    private int limit() {
        boolean cut = conversation.all(Entry.Reply.class)
                .anyMatch(reply -> reply.raw() == null && reply.flaw() == null);
        return LIMITS.reversed()
                .stream()
                .filter(tokens -> tokens < refusedLimit && (cut || tokens <= ProviderQuirks.DEFAULT_MAX_TOKENS))
                .findFirst()
                .orElseThrow();
    }

    /** Whether the provider has refused the limit, and there is a lower one. Some servers name only its value. */
    private boolean refusesLimit(Entry.Prompt prompt, Model.Answer answer) {
        return List.of(400, 422).contains(answer.status()) && choosesLimit(prompt) && limit() > LIMITS.getFirst()
                && (answer.body().contains("max_tokens") || answer.body().contains(String.valueOf(limit())));
    }

    private void extendPrefix(String sent) {
        prefix = Sha256.hex(prefix + sent).substring(0, HASH_DIGITS);
    }

    /** The tokens of the next request: those that the provider has counted, and an estimate for the output since. */
    private long estimate() {
        long tokens = 0;
        for (var entry : conversation.entries()) {
            tokens = switch (entry) {
                case Entry.Reply reply -> reply.tokens() > 0 || reply.raw() != null ? reply.tokens() : tokens;
                case Entry.Called called -> tokens + called.output().length() / CHARS_PER_TOKEN;
                case Entry.Dropped _ -> 0;
                default -> tokens;
            };
        }
        return tokens;
    }

    private int dropped() {
        return conversation.all(Entry.Dropped.class).mapToInt(Entry.Dropped::before).max().orElse(0);
    }

    private static boolean droppable(Entry entry) {
        return entry instanceof Entry.Called called && called.output().length() > 4 * Conversation.DROPPED.length()
                || entry instanceof Entry.Reply reply && LongArguments.in(reply);
    }

    /** Drops the older half of the outputs and long arguments at once, because each change of the prefix empties the provider's cache. False: none is left. */
    private boolean dropOutput() {
        var entries = conversation.entries();
        var kept = IntStream.range(dropped(), entries.size()).filter(at -> droppable(entries.get(at))).toArray();
        if (kept.length > 0) {
            conversation.add(new Entry.Dropped(kept[(kept.length - 1) / 2] + 1));
        }
        return kept.length > 0;
    }

    private String sent(Entry.Prompt prompt) {
        long room = promptChars - prompt.system().length();
        // Figures fill a context sooner than prose. The caller has measured a prompt that it can split.
        return PromptData.fitted(prompt.text(), splits || context == null
                ? room
                : Math.min(room,
                        TokenEstimate.fittingChars(prompt.text(), maxPromptChars(context) - prompt.system().length())));
    }

    /** False: its data cannot be shortened any further. */
    private boolean shortenPrompt(Entry.Prompt prompt) {
        int before = sent(prompt).length();
        promptChars = prompt.system().length() + (long) (FULL * before);
        return sent(prompt).length() < before;
    }

    /** What the model was not shown, and what is doubtful about its replies. */
    List<String> warnings() {
        var warnings = new ArrayList<String>();
        conversation.all(Entry.Prompt.class)
                .filter(prompt -> !sent(prompt).equals(prompt.text()))
                .forEach(prompt -> warnings.add(Gaps.certain("the model got "
                        + Math.min(99, 100L * sent(prompt).length() / prompt.text().length())
                        + " % of its prompt, because the item, the parameters and earlier results do not fit its context, so the middle of the longest is missing; use a larger context, or leave out --cut if you have set it")));
        if (attachment != null && lacksPictures()) {
            warnings.add(Gaps.certain("the model got only text, because the provider has refused " + attachment.name()
                    + "; choose a model that takes pictures"));
        }
        if (dropped() > 0 || anOutputLacks(Loss.ALL)) {
            warnings.add(
                    "the output of earlier tool calls was dropped from the conversation to make room, and their long arguments were shortened");
        }
        if (anOutputLacks(Loss.MIDDLE)) {
            warnings.add("the model got only the beginning and the end of a tool's long output; see swarm task chat");
        }
        if (anOutputLacks(Loss.MEDIA)) {
            warnings.add("a tool has returned an image or other content that is not text, which the model did not get");
        }
        if (conversation.delegatedAnswers().anyMatch(DroppedEdits::areNotedIn)) {
            warnings.add(
                    "an agent to which the model has delegated has changed files, and those edits are not in the patch unless the model has repeated them; see swarm task chat");
        }
        if (conversation.all(Entry.Reply.class).anyMatch(reply -> reply.has(Entry.Flaw.Kind.NO_FINISH_REASON))) {
            warnings.add("the provider gave no finish reason, so an answer that was cut off would not be noticed");
        }
        if (conversation.all(Entry.Reply.class).anyMatch(reply -> reply.has(Entry.Flaw.Kind.NO_TEXT))) {
            warnings.add(
                    "the model has answered with a picture or other content that is not text, which is not in the result");
        }
        return warnings;
    }
}
