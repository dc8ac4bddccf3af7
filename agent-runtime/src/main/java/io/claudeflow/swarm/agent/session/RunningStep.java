package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.checkpoint.CheckpointFolders;
import io.claudeflow.swarm.agent.checkpoint.CheckpointSeries;
import io.claudeflow.swarm.agent.executor.AgentFields;
import io.claudeflow.swarm.agent.executor.LlmStep;
import io.claudeflow.swarm.agent.executor.StepExecutor;
import io.claudeflow.swarm.agent.executor.StepInputs;
import io.claudeflow.swarm.agent.executor.StepLog;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRun;
import io.claudeflow.swarm.agent.knowledge.RunKnowledge;
import io.claudeflow.swarm.agent.message.Inbox;
import io.claudeflow.swarm.agent.message.IncomingMessage;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.agent.script.GatewayRun;
import io.claudeflow.swarm.agent.script.LastActivity;
import io.claudeflow.swarm.agent.script.OutgoingMessage;
import io.claudeflow.swarm.agent.script.ScriptApiAccess;
import io.claudeflow.swarm.agent.script.ScriptCalls;
import io.claudeflow.swarm.agent.script.StepInfo;
import io.claudeflow.swarm.agent.script.Submission;
import io.claudeflow.swarm.agent.workspace.InputSources;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Variables;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One running step, with everything that its script can request from the agent. Used on one Vert.x context. */
final class RunningStep implements ScriptCalls {
    /** Every step ends with this reason, and a stack trace for each would be of no use. */
    private static final SwarmException OVER = new SwarmException(ErrorCode.UNAVAILABLE, "the run is over");

    private final StepDependencies tools;
    private final Assign assign;
    private final LastActivity activity;
    private final StepReports reports;
    private final RunOutput output;
    private final StepCheckpoints checkpoints;
    private final StepRequests requests;
    private final Supplier<Span> ballotSpans;
    private final Messages messages;
    private final RunKnowledge knowledge;
    private final GatewayRun gateway;
    private final Set<Inbox.Reader> readers = new HashSet<>();
    private @Nullable IncomingMessage question;
    private final String token;
    private final StepRun run;
    private final Future<StepOutcome> outcome;
    private final Promise<Void> acknowledgement = Promise.promise();
    private Duration lastWords = Duration.ZERO;
    private boolean handedBack;
    private volatile boolean hurried;

    /** Starts the step. */
    RunningStep(Context context, StepDependencies tools, StepExecutor executor, Assign assign, String agent,
            TraceContext trace,
            Consumer<AgentFrame> out, Messages messages, SessionCounts counts, KeptResults kept,
            FinishedItems finished) {
        this.tools = tools;
        this.assign = assign;
        var step = assign.getStep();
        var key = new StepKey(step.getTaskUid(), step.getPath(), step.getAttempt());
        this.activity = LastActivity.of(Frames.duration(assign.getHeartbeatTimeoutMillis()));
        this.reports = new StepReports(context,
                new StepLog(context, assign.getLabel(), assign.getName(), step.getAttempt()),
                new LogUpload(context, key, agent, assign, tools.logs()), assign, out);
        this.output = reports.output();
        this.checkpoints = new StepCheckpoints(context, assign, folders(tools, assign), out, output, counts);
        this.requests = new StepRequests(context, step, out, counts, StepRequests.CHANGE_DEADLINE);
        this.ballotSpans = () -> tools.tracer().start("cast ballot", trace, Map.of("swarm.agent", agent));
        this.messages = messages;
        this.knowledge = new RunKnowledge(tools.findings(), assign.getName(), step.getAttempt(), assign.getScript(),
                assign.getEnvironmentMap().get(AgentVariables.LAST_FAILURE));
        this.gateway = new GatewayRun(key, trace.header(), assign.getLanguageModel(),
                Boolean.TRUE.equals(AgentFields.read(assign.getAgentFields()).flex()), activity, output);
        this.token = tools.runTokens().admit(this);
        var scriptApi = new ScriptApiAccess(tools.url().get(), token);
        var earlier = new EarlierResults(requests, kept, tools.results(), () -> !hurried, output)
                .of(assign.getInputsList());
        var files = assign.hasLlm() || assign.getArtifactsCount() > 0 || !assign.getWorkspace().isEmpty()
                || !assign.getAgentFields().isEmpty()
                        ? files(context, key)
                        : null;
        var quiet = assign.getQuiet() ? new LlmStep.Quiet(checkpoints::offer, acknowledgement.future()) : null;
        var llm = assign.hasLlm() ? new LlmStep(assign.getLlm(), this, checkpoints::take, quiet) : null;
        this.run = new StepStart(context, tools, assign, requests, gateway, files).run(
                borrowed -> Frames.request(assign, agent, trace, activity, scriptApi,
                        new StepInputs(checkpoints::restore, earlier, files, borrowed, assign.getSandboxed()), llm),
                request -> executor.start(request, reports));
        this.outcome = run.outcome()
                .map(this::explained)
                .compose(ended -> assign.hasAhead() && ended.end() == StepOutcome.End.SUCCEEDED
                        ? finished.add().map(ended)
                        : Future.succeededFuture(ended))
                .compose(this::learned)
                .compose(ended -> tools.results().keepSources(step.getTaskUid(), () -> !hurried, output).map(ended))
                .compose(ended -> tools.results().keepText(step.getTaskUid(), output).map(ended))
                .compose(this::shown)
                .compose(reports::logged);
    }

    private RunFiles files(Context context, StepKey key) {
        var memory = new ArchiveClient(tools.artifacts(), () -> !hurried, output);
        Supplier<Map<String, String>> referenced = () -> Future
                .<Variables>future(
                        read -> context.runOnContext(_ -> requests.readVariables(output.waits()).onComplete(read)))
                .await()
                .getInputsMap();
        return new RunFiles(key, assign, memory,
                new InputSources(tools.inputs(), memory, AttemptLog.owner(key.taskUid()), referenced, output), output);
    }

    private static CheckpointFolders folders(StepDependencies tools, Assign assign) {
        List<Path> paths = assign.getCheckpointPathsList().stream().map(tools.volumes()::real).distinct().toList();
        var step = assign.getStep();
        return new CheckpointFolders(paths, step.getTaskUid() + "." + step.getPath());
    }

    Future<StepOutcome> outcome() {
        return outcome;
    }

    /** Reports its start. */
    void accept() {
        reports.start();
    }

    /** To be completed when the hive-mind has acknowledged its result. */
    Promise<Void> acknowledgement() {
        return acknowledgement;
    }

    /** The report of its end. */
    AgentFrame result(StepOutcome ended) {
        return Frames.result(assign, ended, output.report(ended.flaw()));
    }

    /** A script that fails after the gateway has refused its last call would fail again. */
    private StepOutcome explained(StepOutcome ended) {
        var spent = gateway.budgetSpent();
        return ended.end() == StepOutcome.End.FAILED && spent != null
                ? ended.as(StepOutcome.End.BUDGET_SPENT, spent)
                : ended;
    }

    /** Before the result is reported, so that whoever sees the success can recall its lessons. */
    private Future<StepOutcome> learned(StepOutcome ended) {
        return ended.end() == StepOutcome.End.SUCCEEDED && !hurried
                ? knowledge.succeeded(output::warn).map(ended)
                : Future.succeededFuture(ended);
    }

    private Future<StepOutcome> shown(StepOutcome ended) {
        return tools.results()
                .show(assign.getStep().getTaskUid(), ended.value(),
                        Math.max(AgentVariables.MAX_RESULT_BYTES, assign.getResultBytes()), () -> !hurried, output)
                .map(result -> interrupted(result)
                        ? ended.with(result)
                                .as(StepOutcome.End.CANCELLED, "its result could not be stored before the agent ended")
                        : ended.with(result));
    }

    /** Whether the agent's drain has ended the wait for the shared memory. Another agent then produces the result again. */
    private boolean interrupted(InlineResult result) {
        return handedBack && !result.flaw().isEmpty() && !result.flaw().equals(ResultFlaws.NO_MEMORY);
    }

    /** Completes when its work has ended. Its log and its result may still have to be stored. */
    Future<?> executed() {
        return run.outcome();
    }

    /** Whether it counts among the agent's maxConcurrentTasks. */
    boolean takesSlot() {
        return !assign.getConversationSlot() && !executed().isComplete();
    }

    boolean fenceKills() {
        return assign.getFenceKills();
    }

    void cancel(String reason, Duration grace) {
        hurried = true;
        run.cancel(reason, grace);
    }

    void kill(String reason) {
        hurried = true;
        run.kill(reason);
    }

    /** Stops the step after a last checkpoint, so that it can be handed back to the hive-mind. */
    void handBack(String reason, Duration grace) {
        handedBack = true;
        hurried = true;
        lastWords = grace.multipliedBy(2);
        run.cancel(reason, grace);
    }

    /** Whether the step ended because it is handed back. */
    boolean isHandBack(StepOutcome outcome) {
        return handedBack && outcome.end() == StepOutcome.End.CANCELLED;
    }

    /** The script's processes have ended: revokes its token and sends its last progress report. */
    void over() {
        tools.runTokens().dismiss(token);
        reports.end();
    }

    Future<Void> lastCheckpointSaid() {
        return checkpoints.last(lastWords);
    }

    /** Ends all requests of the step; returns a checkpoint that has to be sent before the step's result. */
    Optional<AgentFrame> end() {
        var open = checkpoints.open();
        end(OVER);
        return open;
    }

    /** Another attempt has replaced this one. */
    void fenced(String reason) {
        end(new SwarmException(FENCED, reason));
    }

    private void end(SwarmException reason) {
        tools.runTokens().dismiss(token);
        checkpoints.end(reason);
        requests.end(reason);
        readers.forEach(messages.inbox()::leave);
        readers.clear();
    }

    void sayAgain() {
        checkpoints.sayAgain();
        requests.sendAgain();
        reports.sayAgain();
    }

    void checkpointed(long number) {
        checkpoints.acknowledged(number);
    }

    StepRequests requests() {
        return requests;
    }

    @Override
    public void progress(int percent, String message) {
        activity.beat();
        reports.progress(percent, output.mask().on(message));
    }

    @Override
    public Future<Long> checkpoint(CheckpointData data) {
        return assign.hasLlm()
                ? Future.failedFuture(new SwarmException(ErrorCode.FORBIDDEN,
                        "the checkpoints of executor llm hold its conversation"))
                : activity.suspendedFor(() -> checkpoints.take(data));
    }

    @Override
    public Optional<CheckpointData> lastCheckpoint() {
        return checkpoints.durable().map(CheckpointSeries.Saved::data);
    }

    @Override
    public Future<String> submit(Submission submission) {
        return activity.suspendedFor(() -> requests.submit(assign.getName(), submission));
    }

    @Override
    public Future<Integer> vote(String decision, String choice, String reason) {
        var span = ballotSpans.get();
        return activity.suspendedFor(() -> requests.vote(decision, choice, reason))
                .onSuccess(_ -> span.end())
                .onFailure(failure -> span.fail(String.valueOf(failure.getMessage())));
    }

    @Override
    public Future<Integer> say(OutgoingMessage outgoing) {
        return activity.suspendedFor(() -> messages.say(outgoing, null));
    }

    @Override
    public Future<IncomingMessage> ask(OutgoingMessage outgoing, Duration wait) {
        return activity.suspendedFor(() -> messages.ask(outgoing, wait));
    }

    @Override
    public Future<IncomingMessage> receive(String topic, @Nullable Duration wait, BooleanSupplier gone) {
        return activity.suspendedFor(() -> {
            Promise<IncomingMessage> received = Promise.promise();
            var incoming = received.future();
            var reader = new Inbox.Reader(topic, () -> !gone.getAsBoolean() && !incoming.isComplete(),
                    received::complete);
            readers.add(reader);
            messages.inbox().read(reader);
            var inTime = wait == null
                    ? incoming
                    : incoming.timeout(Math.max(1, wait.toMillis()), TimeUnit.MILLISECONDS);
            return inTime.onSuccess(one -> question = one.asks() ? one : question).onComplete(_ -> {
                readers.remove(reader);
                messages.inbox().leave(reader);
            }).recover(_ -> {
                received.tryFail("nobody waits any more");
                return Future.failedFuture(new SwarmException(ErrorCode.NOT_FOUND, "no message came in time"));
            });
        });
    }

    @Override
    public Future<Integer> answer(String text) {
        var asked = question;
        if (asked == null) {
            return Future.failedFuture(new SwarmException(ErrorCode.INVALID,
                    "there is nothing to answer: this script has received no question"));
        }
        question = null;
        return activity.suspendedFor(() -> messages.say(new OutgoingMessage(asked.from(), asked.topic(), text), asked));
    }

    @Override
    public <T> Future<T> knowing(Function<RunKnowledge, Future<T>> call) {
        return activity.suspendedFor(() -> call.apply(knowledge));
    }

    @Override
    public StepInfo facts() {
        var step = assign.getStep();
        return new StepInfo(assign.getName(), assign.getNamespace(), step.getTaskUid(), step.getAttempt(),
                reports.percent(), checkpoints.resumes(),
                checkpoints.durable().map(CheckpointSeries.Saved::number).orElse(assign.getCheckpointNumber()));
    }

    @Override
    public GatewayRun gateway() {
        return gateway;
    }
}
