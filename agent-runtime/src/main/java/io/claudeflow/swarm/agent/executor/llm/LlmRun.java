package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.LlmStep;
import io.claudeflow.swarm.agent.executor.Reuse;
import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.executor.StepRun;
import io.claudeflow.swarm.agent.executor.shell.ModelShell;
import io.claudeflow.swarm.agent.llm.Assignment;
import io.claudeflow.swarm.agent.llm.Conversation;
import io.claudeflow.swarm.agent.llm.ConversationLoop;
import io.claudeflow.swarm.agent.llm.DroppedEdits;
import io.claudeflow.swarm.agent.llm.ListCalls;
import io.claudeflow.swarm.agent.llm.NoAnswerException;
import io.claudeflow.swarm.agent.llm.PartReader;
import io.claudeflow.swarm.agent.llm.TestRequest;
import io.claudeflow.swarm.agent.recognition.ItemPictures;
import io.claudeflow.swarm.agent.recognition.PictureReader;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.agent.workspace.ProtectedFileException;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.DocumentReader;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.kit.time.AwakeTimer;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.taskjson.conversation.ConversationPart;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.MergeConflictException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt of a conversation, on a virtual thread. */
final class LlmRun implements StepRun {
    private static final Logger LOG = LoggerFactory.getLogger(LlmRun.class);

    private final LlmExecutor.Parts parts;
    private final StepModel model;
    private final StepRequest request;
    private final LlmStep step;
    private final StepListener listener;
    private final ContextCalls agent;
    private final Promise<StepOutcome> outcome = Promise.promise();
    private final long begin = System.nanoTime();
    private final ConversationLog log;
    private final @Nullable PostponedCheckpoint postponed;
    private final RunFiles files;
    private final List<ConversationFolder> folders = new CopyOnWriteArrayList<>();

    private volatile @Nullable String checkpoint;
    /** Whether the requests for the parts of a list had text that may be masked. */
    private boolean listsSawMasked;

    /** Call it on the agent's context. */
    LlmRun(LlmExecutor.Parts parts, ProviderGuard guard, StepRequest request, LlmStep step, StepListener listener) {
        this.request = request;
        this.step = step;
        this.listener = listener;
        files = Objects.requireNonNull(request.inputs().files());
        this.parts = files.items().isItem() ? parts.forItem() : parts;
        agent = new ContextCalls(parts.vertx().getOrCreateContext());
        model = new StepModel(parts.gateway(), agent, step.calls().gateway(), guard);
        var quiet = step.quiet();
        log = new ConversationLog(request, listener, quiet != null);
        postponed = quiet == null
                ? null
                : new PostponedCheckpoint(parts.vertx(), quiet, step.calls().gateway().step().taskUid(),
                        parts.results());
        if (postponed != null && step.calls().lastCheckpoint().isPresent()) {
            postponed.replace();
        }
    }

    LlmRun start() {
        var limit = request.limits().run();
        if (limit != null) {
            var timer = AwakeTimer.start(parts.vertx(), limit, () -> agent.stop(ended(StepOutcome.End.TIMED_OUT,
                    "it ran longer than its timeout of " + Durations.format(limit))));
            outcome.future().onComplete(_ -> timer.cancel());
        }
        Thread.ofVirtual().name("llm-" + request.task() + "-" + request.attempt()).start(() -> {
            var ended = run();
            closeFolders();
            agent.run(() -> new ConversationArchive(parts.entries(), step.calls().gateway().step(), request.task(),
                    files.items(), listener.output()).store(checkpoint, ended)
                    .transform(archived -> postponed == null
                            ? Future.succeededFuture()
                            : postponed.beforeResult(archived.failed() || parts.entries() == null
                                    || ended.end() != StepOutcome.End.SUCCEEDED))
                    .onComplete(_ -> outcome.complete(ended)));
        });
        return this;
    }

    private StepOutcome run() {
        var key = step.calls().gateway().step();
        var waiting = new WaitingAnswer(agent, key, parts.results(), listener);
        try (files;
                var documents = new DocumentReader(files::wanted, listener.output()::warn);
                var pictures = new ItemPictures(new PictureReader(parts.recognition(), key.taskUid(),
                        files.items().reuses(), files.items().isFresh(), listener.output()), waiting)) {
            var sources = new StepSources(files, documents, Boolean.TRUE.equals(parts.model().takesPdf()), pictures,
                    listener.output());
            var lists = new StepLists(step.work(), sources);
            files.items().readBy(documents);
            var reused = Reuse.outcome(request);
            if (reused.isPresent()) {
                // The kept answer may be that of an earlier attempt, whose conversation is not archived yet.
                checkpoint = resumed().orElse(null);
                waiting.set(request.mask().on(reused.get().value()));
                return lookUp(sources, reused.get(),
                        lists.ofKept(reused.get().value(), files.items().keptDoubts())
                                .and(new Doubts(files.items().readingDoubts(), Map.of()))
                                .and(brokenValues(reused.get().value())),
                        reused.get().value());
            }
            var end = converse(sources, lists);
            // The combined verdict of a review in pieces has more fields than the model's schema.
            if (end instanceof ConversationLoop.Answered(var text) && !isReview()) {
                waiting.set(request.mask().on(answer(text)));
                if (files.items().reuses() && !lacksSecret(text)) {
                    waiting.keepWith(lists.doubts());
                }
                return lookUp(sources, answered(text), lists.doubts().and(brokenValues(text)), text);
            }
            return switch (end) {
                case ConversationLoop.Answered(var text) -> answered(text);
                case ConversationLoop.Paused(var pause) ->
                    new StepOutcome(StepOutcome.End.PAUSED, -1, "", false, duration(), "", pause, "");
            };
        } catch (ProtectedFileException | MergeConflictException e) {
            return ended(StepOutcome.End.NO_ANSWER, request.mask().on(String.valueOf(e.getMessage())));
        } catch (IOException | UncheckedIOException e) {
            var cause = e instanceof UncheckedIOException wrapped ? Objects.requireNonNull(wrapped.getCause()) : e;
            return agent.stopped()
                    .orElse(ended(StepOutcome.End.FAILED,
                            request.mask()
                                    .on(cause instanceof FileSystemException
                                            ? cause.toString()
                                            : String.valueOf(cause.getMessage()))));
        } catch (NoAnswerException e) {
            return ended(StepOutcome.End.NO_ANSWER, e.getMessage());
        } catch (SwarmException e) {
            return agent.stopped()
                    .orElseGet(
                            () -> ended(e.code().equals(GatewayProtocol.BUDGET_SPENT)
                                    ? StepOutcome.End.BUDGET_SPENT
                                    : StepOutcome.End.FAILED, e.getMessage()));
        } catch (RuntimeException | LinkageError e) {
            return agent.stopped().orElseGet(() -> {
                agent.run(() -> LOG.atError()
                        .addKeyValue("task", request.task())
                        .setCause(e)
                        .log("a conversation ended by a defect"));
                return ended(StepOutcome.End.FAILED, "a defect of the agent ended the step: " + e);
            });
        }
    }

    private StepOutcome answered(String text) {
        return new StepOutcome(StepOutcome.End.SUCCEEDED, 0, answer(text), false, duration(), "")
                .with(new InlineResult(answer(text), false)
                        .masked(sawMasked() ? request.mask().variables() : Set.of()));
    }

    /** A step that is cancelled while it waits for its pictures still reports its answer, because that answer is paid for. */
    private StepOutcome lookUp(StepSources sources, StepOutcome answered, Doubts doubts, String text)
            throws IOException {
        try {
            sources.lookUp(text, step.work().getAnswer(), doubts);
            return answered;
        } catch (CancellationException e) {
            var stopped = agent.stopped().filter(one -> one.end() == StepOutcome.End.CANCELLED).orElseThrow(() -> e);
            sources.reportNotChecked(doubts);
            return answered.as(StepOutcome.End.CANCELLED, stopped.message());
        }
    }

    /** Whether the answer has a mask in the place of a secret. Such an answer is never kept for reuse. */
    private boolean lacksSecret(String text) {
        return !request.mask().on(text).equals(text) || sawMasked() && text.contains(SecretMask.STARS);
    }

    private boolean sawMasked() {
        return listsSawMasked || log.sawMasked();
    }

    private boolean isReview() {
        return files.step().startsWith(StepKey.REVIEW);
    }

    private Doubts brokenValues(String answer) {
        return BrokenValues.in(answer, step.work().getAnswer(), parts.schemas());
    }

    private String answer(String text) {
        return files.droppedEdits().isEmpty()
                ? text
                : DroppedEdits.note(request.mask().on(String.join(", ", files.droppedEdits()))) + text;
    }

    private Optional<String> resumed() throws IOException {
        return request.inputs()
                .checkpoint()
                .restore()
                .map(data -> new String(data.bytes(), StandardCharsets.UTF_8))
                .filter(json -> !json.isEmpty());
    }

    private ConversationLoop.End converse(StepSources sources, StepLists lists) throws IOException {
        var resumed = resumed();
        var work = PromptFiles.withTools(step.work(), files);
        var store = new DurableStore(parts.vertx(), agent, step, parts.results(), postponed, listener.output());
        return new PictureFallback(sources, store,
                recognized -> new StepPrompt(parts, request, work, sources.reader(), recognized, listener.output()),
                () -> checkpoint)
                .run(resumed, (prompt, stored) -> converse(store, stored, work, prompt, lists));
    }

    private ConversationLoop.End converse(DurableStore store, Optional<String> resumed, LlmWork work, StepPrompt prompt,
            StepLists lists) throws IOException {
        if (!work.getRetried() || resumed.isEmpty()) {
            return converse(new Conversation(store, resumed.orElse(null)), work, prompt, lists);
        }
        var end = retry(store, resumed.get(), work, prompt, lists);
        return end.isPresent() ? end.get() : converse(new Conversation(store, null), work, prompt, lists);
    }

    /** Continues a conversation after a person has retried its task. Empty: it cannot continue. */
    private Optional<ConversationLoop.End> retry(DurableStore store, String stored, LlmWork work, StepPrompt prompt,
            StepLists lists) throws IOException {
        boolean beganAnew = false;
        try {
            var conversation = new Conversation(store, stored);
            var input = prompt.longInput();
            boolean continues = conversation.hasReply()
                    && (input != null && partReader(conversation, prompt).hasBegun(input)
                            || conversation.hasPrompt(
                                    input == null ? prompt.storable(prompt.whole(), false) : prompt.whole(),
                                    StepKey.isOfVote(files.step())));
            // The failure of a new conversation is no reason to begin once more, unless it comes from the stored parts of a list.
            beganAnew = !continues && !conversation.hasListings();
            return Optional.of(converse(continues ? conversation : conversation.restarted(), work, prompt, lists));
        } catch (NoAnswerException e) {
            if (beganAnew || log.hasAdvanced() || e.resumable() || e.picturesRefused()) {
                throw e;
            }
            listener.output().warn("the conversation began again, because it could not continue: " + e.getMessage());
            return Optional.empty();
        }
    }

    private PartReader partReader(Conversation conversation, StepPrompt prompt) {
        return new PartReader(conversation, host(prompt), parts.model().context());
    }

    private StepParts host(StepPrompt prompt) {
        return new StepParts(prompt, model, files.items().isItem(), listener, log::report);
    }

    private void began(Entry.Prompt first) {
        agent.run(() -> step.calls().gateway().began(first.model()));
    }

    private ConversationLoop.End converse(Conversation conversation, LlmWork work, StepPrompt prompt, StepLists lists)
            throws IOException {
        var calls = new ListCalls(conversation, host(prompt), parts.schemas(), parts.model().context(),
                work.getTurns());
        conversation.all(Entry.Prompt.class).findFirst().ifPresent(this::began);
        var input = prompt.longInput();
        try {
            if (isReview()) {
                return new StepReview(calls, files, request.parameters(), work.getAnswer()).run(prompt.whole(),
                        () -> converse(conversation, work, prompt.storable(prompt.whole(), true), null, true,
                                ConversationLoop.CutPolicy.ASK_AGAIN));
            }
            return lists.converse(calls, prompt, (cuts, inParts) -> input == null
                    ? converse(conversation, work, prompt.storable(prompt.whole(), false), prompt.attachment(), false,
                            cuts)
                    : partReader(conversation, prompt).run(input,
                            (first, attachment, splits) -> converse(conversation, work, prompt.storable(first, splits),
                                    attachment, splits, cuts),
                            inParts));
        } finally {
            listsSawMasked |= conversation.hasListings() && prompt.whole().text().contains(SecretMask.STARS);
            checkpoint = conversation.isEmpty() ? null : conversation.json();
        }
    }

    private ModelShell openShell() throws IOException {
        var shell = parts.shell().open(request, listener);
        agent.onStop(shell::stop);
        return shell;
    }

    private ConversationLoop.End converse(Conversation conversation, LlmWork work, Entry.Prompt prompt,
            Document.@Nullable Attachment attachment, boolean splits, ConversationLoop.CutPolicy cuts)
            throws IOException {
        var finished = conversation.entries().isEmpty() ? files.continued().get(Changes.CONVERSATION) : null;
        if (finished != null) {
            conversation.follow(
                    ConversationPart.parse(finished.text("the earlier conversation", GatewayProtocol.LONGEST_REQUEST))
                            .entries(),
                    prompt.text());
        }
        log.resume(conversation.entries());
        began(conversation.all(Entry.Prompt.class).findFirst().orElse(prompt));
        var testRequest = new TestRequest(conversation, work.getTestRequest());
        var beforeTest = work.getWithdrawsTest() ? testRequest.withdraw(log::report) : null;
        if (beforeTest == null && !work.getTestRequest().isEmpty()) {
            testRequest.ask(log::report);
        }
        var folder = new ConversationFolder(this::openShell, request, files, conversation, listener.output());
        folders.add(folder);
        var assignment = new Assignment(prompt,
                new StepTools(parts, request, step, agent, model, files, listener).of(work, folder),
                ParsedSchema.of(work.getAnswer()).forProviders().orElse(null),
                work.getTurns(), parts.model().context(), work.getPauseEnd(), work.getRetried(), attachment,
                work.getCheckReport(), splits);
        var loop = new ConversationLoop(conversation, assignment,
                model.with(attachment, files.items().isItem()), parts.schemas(), cuts);
        try {
            return new FolderWork(loop, folder, work, request.mask(), listener.output(), log::report).run(beforeTest);
        } finally {
            loop.warnings().forEach(listener.output()::warn);
            if (loop.hurried()) {
                listener.output().keepForReuse("");
            }
        }
    }

    private void closeFolders() {
        for (var folder : folders) {
            try {
                folder.close();
            } catch (IOException e) {
                agent.run(() -> listener.output().say("after the conversation: " + e.getMessage()));
            }
        }
    }

    private StepOutcome ended(StepOutcome.End end, @Nullable String message) {
        return new StepOutcome(end, 1, "", false, duration(), String.valueOf(message));
    }

    private Duration duration() {
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    @Override
    public Future<StepOutcome> outcome() {
        return outcome.future();
    }

    @Override
    public void cancel(String reason, Duration grace) {
        agent.stop(ended(StepOutcome.End.CANCELLED, reason));
    }

    @Override
    public void kill(String reason) {
        cancel(reason, Duration.ZERO);
        folders.forEach(folder -> folder.kill(reason));
    }
}
