package io.claudeflow.swarm.agent.llm;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.Pause;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.Entry.Notice.Cause;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Leads a conversation to its answer. Each decision follows from the stored entries alone, so an attempt continues wherever the one
 * before it has stopped. Blocks.
 */
public final class ConversationLoop {
    /** At this share of a budget, the model is told to finish. */
    private static final double NEARLY_SPENT = 0.9;
    private static final int MAX_INCOMPLETE_REPLIES = 3;
    private static final String CHECK_FAILED = "Your patch has failed the check, which ran in a fresh copy with your changes. Your files are as you left them."
            + " Find the cause and fix it. If the environment and not the code is at fault, change nothing, and say what is missing.\n\n";
    private static final String KEEP_TRUE_VALUES = ". Correct the notation or your own mistake, but never invent a value or leave an element out to make it fit";
    private static final Entry.Notice NO_FILE_CHANGED = Entry.Notice.of(Cause.NO_FILE_CHANGED,
            "You have changed no file for this request, and text in an answer changes nothing. If the task needs a change, make it now with the tools."
                    + " Otherwise give your complete reason again, because the user reads only your last answer.");

    private static final String RESTORE_CODE = "Your patch seems to drop code that the task does not concern. A file has only what you write into it, so a comment cannot stand for the code that was there."
            + " Restore that code, for example with git show HEAD:PATH, and make your change with small edits. If the task needs the removal, leave your files as they are and say why."
            + " In both cases, end with your complete answer, because it replaces your earlier one.\n\n";

    private final Conversation conversation;
    private final Assignment work;
    private final Schemas schemas;
    private final CutPolicy cuts;
    private final Turns turns;
    private final ToolRunner runner;
    private boolean asked;
    private @Nullable String unfinishedRepair;

    /** Why the loop has stopped. */
    public sealed interface End {}

    public record Answered(String text) implements End {}

    public record Paused(Pause pause) implements End {}

    /** Decides what follows a reply that is empty or was cut off. */
    public interface CutPolicy {
        CutPolicy ASK_AGAIN = (_, _) -> false;

        /**
         * True: the loop throws AnswerCutException, because its caller completes the answer.
         *
         * @param inARow how many replies in a row were incomplete
         */
        boolean takesOver(String text, long inARow);
    }

    public ConversationLoop(Conversation conversation, Assignment work, Model model, Schemas schemas, CutPolicy cuts) {
        this.cuts = cuts;
        this.conversation = conversation;
        this.work = work;
        this.schemas = schemas;
        turns = new Turns(conversation, model, work.context(), work.attachment(), work.splits());
        runner = new ToolRunner(conversation, work, schemas);
    }

    /**
     * Throws NoAnswerException, or a SwarmException such as BudgetSpent.
     *
     * @param added is told of each new entry
     */
    public End run(Consumer<Entry> added) {
        // An invalid schema is found before any token is spent.
        try {
            Optional.ofNullable(work.answer()).ifPresent(schemas::requireValid);
        } catch (IllegalArgumentException e) {
            throw invalidSchema(e);
        }
        var end = Optional.<End>empty();
        while (end.isEmpty()) {
            int known = conversation.entries().size();
            end = stepOrEarlierAnswer();
            conversation.entries().stream().skip(known).forEach(added);
        }
        return end.get();
    }

    /** Tells the model why its patch is rejected, so that the next {@link #run} goes on. False: it has been told that already. */
    public boolean reject(String reason, Consumer<Entry> added) {
        var notice = new Entry.Notice(Entry.Notice.Kind.CONTINUE,
                "The swarm says of your work: " + reason + ". Undo that change, and answer again.");
        if (unfinishedRepair != null || conversation.recent(Entry.Notice.class).anyMatch(notice::equals)) {
            return false;
        }
        conversation.add(notice);
        added.accept(notice);
        return true;
    }

    /** Tells the model that it has changed no file, so that the next {@link #run} goes on. False: its answer stands. */
    public boolean remindOfPatch(Consumer<Entry> added) {
        // A person who retries the task may have removed the model's reason, such as a service that was not running.
        if (unfinishedRepair != null || hurried()
                || !justRetried() && (wasTold(Cause.NO_FILE_CHANGED) || wasTold(Cause.REPETITION_STOPPED))) {
            return false;
        }
        conversation.add(NO_FILE_CHANGED);
        added.accept(NO_FILE_CHANGED);
        return true;
    }

    /**
     * Tells the model which code its patch drops, so that the next {@link #run} goes on. False: it has been told once, and its answer stands.
     *
     * @param loss continues the words "the patch"
     */
    public boolean askToRestore(String loss, Consumer<Entry> added) {
        if (unfinishedRepair != null || hurried() || wasTold(Cause.CODE_DROPPED)) {
            return false;
        }
        var notice = Entry.Notice.of(Cause.CODE_DROPPED,
                RESTORE_CODE + PromptData.block("loss", "The patch " + loss + "."));
        conversation.add(notice);
        added.accept(notice);
        return true;
    }

    private boolean wasTold(Cause cause) {
        return conversation.recent(Entry.Notice.class).anyMatch(notice -> notice.cause() == cause);
    }

    /** What the model was not shown, and whether it was hurried, in this attempt or an earlier one. */
    public List<String> warnings() {
        var warnings = new ArrayList<>(turns.warnings());
        if (hurried() && unfinishedRepair == null) {
            warnings.add("the model was told to answer with what it had, because the budget was nearly spent");
        }
        if (wasTold(Cause.REPETITION_STOPPED)) {
            warnings.add("the model repeated a failing call " + RepeatedFailures.STOP_AFTER
                    + " times, and was told to answer with what it had");
        }
        if (unfinishedRepair != null) {
            warnings.add((work.checkReport().isEmpty() && !wasTold(Cause.CODE_DROPPED)
                    ? "its work after the reminder that it had changed no file has ended early: "
                    : "its repair of the patch has ended early: ") + unfinishedRepair);
        }
        return warnings;
    }

    /** A repair or a reminder that runs out of budget ends with the answer before it, so that the candidate keeps its patch or its reason. */
    private Optional<End> stepOrEarlierAnswer() {
        try {
            return step();
        } catch (SwarmException e) {
            if (work.checkReport().isEmpty() && !wasTold(Cause.NO_FILE_CHANGED) && !wasTold(Cause.CODE_DROPPED)
                    || !e.code().equals(GatewayProtocol.BUDGET_SPENT)) {
                throw e;
            }
            unfinishedRepair = e.getMessage();
            return Optional.of(lastAnswer(conversation.recent(Entry.Reply.class).toList()).orElseThrow(() -> e));
        }
    }

    /** The last answer among these entries. No model is called. */
    public Optional<End> lastAnswer(List<? extends Entry> entries) {
        return entries.reversed()
                .stream()
                .filter(Entry.Reply.class::isInstance)
                .map(Entry.Reply.class::cast)
                .filter(reply -> reply.calls().isEmpty() && !reply.incomplete() && misfit(reply.text()).isEmpty())
                .filter(reply -> !hasCallAsText(reply))
                .findFirst()
                .map(this::answered);
    }

    private Optional<End> step() {
        var entries = conversation.entries();
        if (entries.isEmpty()) {
            conversation.add(work.prompt());
            return Optional.empty();
        }
        if (!work.checkReport().isEmpty()) {
            var report = Entry.Notice.of(Cause.CHECK_FAILED,
                    CHECK_FAILED + PromptData.block("result of the check", work.checkReport()));
            if (conversation.recent(Entry.Notice.class).noneMatch(told -> PromptData.reportTheSame(told, report))) {
                conversation.add(report);
                return Optional.empty();
            }
        }
        int at = entries.size() - 1;
        while (at > 0 && !(entries.get(at) instanceof Entry.Reply)) {
            at--;
        }
        var since = List.copyOf(entries.subList(at + 1, entries.size()));
        if (entries.get(at) instanceof Entry.Reply reply) {
            if (reply.calls().isEmpty() && since.isEmpty() && !reply.has(Entry.Flaw.Kind.PAUSED)
                    && !(justRetried() && hurried() && notices(Entry.Notice.Kind.REPAIR) == 0)) {
                return conclude(reply);
            }
            for (int index = 0; index < reply.calls().size(); index++) {
                var last = lastAbout(index, since);
                if (!(last instanceof Entry.Called)) {
                    return runner.advance(index, reply.calls().get(index), last).map(Paused::new);
                }
            }
        }
        ask();
        return Optional.empty();
    }

    private static @Nullable Entry lastAbout(int index, List<Entry> entries) {
        return entries.reversed().stream().filter(entry -> index == switch (entry) {
            case Entry.Asked asked -> asked.call();
            case Entry.Calling calling -> calling.call();
            case Entry.Awaiting awaiting -> awaiting.call();
            case Entry.Called called -> called.call();
            default -> -1;
        }).findFirst().orElse(null);
    }

    private void ask() {
        var replies = conversation.recent(Entry.Reply.class).toList();
        boolean repairs = notices(Entry.Notice.Kind.REPAIR) > 0;
        if (replies.size() >= work.turns() + (repairs ? 1 : 0)) {
            throw new SwarmException(GatewayProtocol.BUDGET_SPENT,
                    "the model has given no answer in " + work.turns()
                            + " turns; raise the task's budget.turns, as with: swarm task retry --turns");
        }
        // The last reply tells nothing about a budget that has been raised since.
        boolean retried = justRetried();
        asked = true;
        var baseline = retried && !repairs ? PromptData.baseline(work.prompt().text()) : "";
        if (conversation.all(Entry.Prompt.class).noneMatch(first -> first.text().contains(baseline))) {
            conversation.add(new Entry.Notice(Entry.Notice.Kind.CONTINUE,
                    "The task was retried, and its check has run again. Go on until the task is done." + baseline));
        } else if (retried && hurried() && !repairs) {
            conversation.add(new Entry.Notice(Entry.Notice.Kind.CONTINUE,
                    "There is more budget now. Go on until the task is done."));
        } else if (!replies.isEmpty() && !repairs && !hurried()
                && (!retried && replies.getLast().spent() >= NEARLY_SPENT
                        || replies.size() + 1 > NEARLY_SPENT * work.turns())) {
            conversation.add(new Entry.Notice(Entry.Notice.Kind.FINISH,
                    "The budget is nearly spent. Give your final answer now, with what you have."));
        }
        // Given both tools and a format, small models call nothing and invent an answer.
        turns.next(repairs || stopsRepetition() ? List.of() : work.tools(),
                repairs || work.tools().isEmpty() ? work.answer() : null);
    }

    /** Tells a model that repeats a failing call. True: it has to answer without tools. */
    private boolean stopsRepetition() {
        int count = RepeatedFailures.count(conversation.entries());
        if ((count == RepeatedFailures.ADVICE_AFTER || count == RepeatedFailures.STOP_AFTER)
                && !(conversation.entries().getLast() instanceof Entry.Notice)) {
            conversation.add(RepeatedFailures.notice(count));
        }
        return count >= RepeatedFailures.STOP_AFTER;
    }

    private Optional<End> conclude(Entry.Reply reply) {
        if (reply.incomplete()) {
            long inARow = conversation.recent(Entry.Reply.class)
                    .toList()
                    .reversed()
                    .stream()
                    .takeWhile(Entry.Reply::incomplete)
                    .count();
            if (reply.flaw() == null && cuts.takesOver(reply.text(), inARow)) {
                throw new AnswerCutException(reply.text());
            }
            if (inARow >= MAX_INCOMPLETE_REPLIES && !justRetried()) {
                throw new NoAnswerException(Replies.failure(reply, MAX_INCOMPLETE_REPLIES));
            }
            conversation.add(
                    new Entry.Notice(Entry.Notice.Kind.INCOMPLETE, Replies.correction(reply, work.answer() != null)));
            return Optional.empty();
        }
        if (notices(Entry.Notice.Kind.REPAIR) == 0 && hasCallAsText(reply)) {
            if (goesOnWritingCalls() && !justRetried()) {
                throw NoAnswerException.untilCorrected(TextCalls.FAILURE);
            }
            conversation.add(TextCalls.NOTICE);
            return Optional.empty();
        }
        var problem = misfit(reply.text());
        if (problem.isEmpty()) {
            return Optional.of(answered(reply));
        }
        if (notices(Entry.Notice.Kind.REPAIR) > 0 && !justRetried()) {
            return Optional.of(bestTolerated().orElseThrow(
                    () -> new NoAnswerException(
                            "the model's answer does not fit the schema in answer: " + problem.get())));
        }
        conversation.add(new Entry.Notice(Entry.Notice.Kind.REPAIR,
                "Your answer does not fit the schema: " + problem.get()
                        + (isTolerated(reply) ? KEEP_TRUE_VALUES : "")
                        + ". Reply with only JSON that fits this schema: " + work.answer()));
        return Optional.empty();
    }

    private boolean isTolerated(Entry.Reply reply) {
        var schema = work.answer();
        return schema != null && reply.calls().isEmpty() && !reply.incomplete()
                && JsonValues.inAnswer(reply.text()).filter(answer -> schemas.tolerates(schema, answer)).isPresent();
    }

    /** The answer that breaks the fewest rules. Of equal ones it is the first, which the model has given without being pressed to change it. */
    private Optional<End> bestTolerated() {
        return conversation.recent(Entry.Reply.class)
                .filter(this::isTolerated)
                .min(Comparator.comparingInt(reply -> schemas
                        .violations(Objects.requireNonNull(work.answer()),
                                JsonValues.inAnswer(reply.text()).orElseThrow())
                        .size()))
                .map(this::answered);
    }

    /** A model whose tools were taken away can only write text, which says nothing about its server. */
    private boolean hasCallAsText(Entry.Reply reply) {
        return !work.tools().isEmpty() && !wasTold(Cause.REPETITION_STOPPED)
                && TextCalls.appearIn(reply.text(), work.tools(),
                        conversation.all(Entry.Reply.class).anyMatch(earlier -> !earlier.calls().isEmpty()),
                        work.answer() != null && misfit(reply.text()).isEmpty());
    }

    /** Whether the model has been told of a call as text, and the server has parsed none of its calls since. */
    private boolean goesOnWritingCalls() {
        return conversation.recent(Entry.class)
                .toList()
                .reversed()
                .stream()
                .takeWhile(entry -> !(entry instanceof Entry.Called))
                .anyMatch(entry -> entry instanceof Entry.Notice notice && notice.cause() == Cause.CALL_AS_TEXT);
    }

    private Answered answered(Entry.Reply reply) {
        return new Answered(work.answer() == null
                ? reply.text().strip()
                : JsonValues.inAnswer(reply.text()).orElseThrow().toString());
    }

    private Optional<String> misfit(String text) {
        var schema = work.answer();
        try {
            return schema == null
                    ? Optional.empty()
                    : JsonValues.inAnswer(text)
                            .map(value -> schemas.problem(schema, value))
                            .orElse(Optional.of("it is not JSON"));
        } catch (IllegalArgumentException e) {
            throw invalidSchema(e);
        }
    }

    private static NoAnswerException invalidSchema(IllegalArgumentException cause) {
        return new NoAnswerException("answer: is not a valid JSON Schema: " + cause.getMessage());
    }

    /** Counts those since the user's last message, the last check or the reminder of the patch. */
    private long notices(Entry.Notice.Kind kind) {
        return conversation.recent(Entry.Notice.class)
                .toList()
                .reversed()
                .stream()
                .takeWhile(notice -> notice.cause() != Cause.CHECK_FAILED && notice.cause() != Cause.TEST_REQUESTED
                        && notice.cause() != Cause.NO_FILE_CHANGED)
                .filter(notice -> notice.kind() == kind)
                .count();
    }

    /** Whether the model was told to finish early. */
    public boolean hurried() {
        return conversation.recent(Entry.Notice.class)
                .filter(notice -> !RepeatedFailures.isOwn(notice))
                .map(Entry.Notice::kind)
                .filter(kind -> kind == Entry.Notice.Kind.FINISH || kind == Entry.Notice.Kind.CONTINUE)
                .reduce(Entry.Notice.Kind.CONTINUE, (_, later) -> later) == Entry.Notice.Kind.FINISH;
    }

    /** A person has retried the task, perhaps with other settings, so the model gets one more turn. */
    private boolean justRetried() {
        return work.retried() && !asked;
    }
}
