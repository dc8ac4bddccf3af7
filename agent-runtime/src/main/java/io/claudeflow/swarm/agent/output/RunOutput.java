package io.claudeflow.swarm.agent.output;

import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.agent.OutputLimits;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.agent.v1.CheckFindings;
import io.claudeflow.swarm.mesh.agent.v1.Output;
import io.claudeflow.swarm.mesh.agent.v1.Piece;
import io.claudeflow.swarm.mesh.agent.v1.Sources;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what the ledger records about one attempt besides its result. It may be used from any thread. */
public final class RunOutput {
    private final Output.Builder output = Output.newBuilder();
    private final Consumer<String> log;
    private final ServiceWaits waits;
    private volatile SecretMask mask = SecretMask.NONE;
    private volatile SecretMask fileSecrets = SecretMask.NONE;
    private volatile boolean hasCalledModel;
    private volatile String longSources = "";
    private boolean repeatsStep;
    private @Nullable Text text;

    /** @param content the SHA-256 of the item that has this text */
    public record Text(String content, String text) {}

    /** For a run whose waits are shown in no status. */
    public RunOutput(Consumer<String> log) {
        this(log, _ -> {});
    }

    /**
     * @param log writes a sentence of the agent to the step's log
     * @param waiting shows in the task's status what the step waits for; empty: nothing
     */
    public RunOutput(Consumer<String> log, Consumer<String> waiting) {
        this.log = log;
        waits = new ServiceWaits(this::say, message -> waiting.accept(mask.on(message)));
    }

    public ServiceWaits waits() {
        return waits;
    }

    /** Masks these secrets in all further texts. */
    public void mask(SecretMask secrets) {
        mask = secrets;
    }

    public SecretMask mask() {
        return mask;
    }

    /**
     * Masks secrets of the step's files in all further requests to a model.
     *
     * @param inAllTexts whether they are also masked in all other texts
     */
    public synchronized void addFileSecrets(SecretMask secrets, boolean inAllTexts) {
        fileSecrets = fileSecrets.and(secrets);
        if (inAllTexts) {
            mask = mask.and(secrets);
        }
    }

    public SecretMask fileSecrets() {
        return fileSecrets;
    }

    /** Returns the mask for a request of the step's script to a model, and notes that there has been one. */
    public SecretMask maskForModel() {
        hasCalledModel = true;
        return fileSecrets;
    }

    public boolean hasCalledModel() {
        return hasCalledModel;
    }

    /** Writes a sentence to the step's log only. */
    public void say(String sentence) {
        log.accept(mask.on(sentence));
    }

    /** Reports that something was cut, dropped or ignored, in the task's status and in the log. */
    public synchronized void warn(String sentence) {
        var masked = mask.on(sentence);
        if (!output.getWarningsList().contains(masked)) {
            log.accept("warning: " + masked);
            if (!repeatsStep && output.getWarningsCount() < OutputLimits.MAX_ELEMENTS) {
                output.addWarnings(masked);
            }
        }
    }

    public synchronized boolean hasWarning(String sentence) {
        return output.getWarningsList().contains(sentence);
    }

    /** Removes the warnings that pass the test from the task's status, and returns them. */
    public synchronized List<String> takeWarnings(Predicate<String> test) {
        var byTest = output.getWarningsList().stream().collect(Collectors.partitioningBy(test));
        output.clearWarnings().addAllWarnings(byTest.getOrDefault(false, List.of()));
        return byTest.getOrDefault(true, List.of());
    }

    /** Writes further warnings only to the log, because this step repeats another one that has reported them. */
    public synchronized void repeatsStep() {
        repeatsStep = true;
    }

    public void stored(DataPiece.Kind kind, String text) {
        stored(kind, Sha256.hex(text), HeadAndTail.length(text));
    }

    public synchronized void stored(DataPiece.Kind kind, String digest, long bytes) {
        output.addPieces(Piece.newBuilder().setKind(kind.name()).setDigest(digest).setBytes(bytes));
    }

    /** @param matched the indexes of the task's artifacts that have matched a file */
    public synchronized void artifacts(List<Integer> matched, Stream<Path> files) {
        output.addAllMatchedArtifacts(matched);
        files.limit(OutputLimits.MAX_ELEMENTS).forEach(file -> output.addFiles(mask.on(file.toString())));
    }

    public synchronized void patch(String head, long bytes, String changedTest) {
        output.setChangedTest(mask.on(changedTest)).setPatch(mask.on(head)).setPatchSize(bytes);
    }

    /** @param how continues the words "the patch" */
    public synchronized void weakening(String how) {
        output.setWeakening(mask.on(how));
    }

    /** @param what continues the words "the patch"; empty: the patch drops no code */
    public synchronized void droppedCode(String what) {
        output.setDroppedCode(mask.on(what));
    }

    /** @param diff the changed lines of existing tests, in which secrets are masked already */
    public synchronized void expectations(String diff) {
        output.setExpectations(diff);
    }

    public synchronized void failedTest(String name) {
        output.setFailedTest(mask.on(name));
    }

    public synchronized void passedTest(String name) {
        output.setPassedTest(mask.on(name));
    }

    public synchronized void found(TestFinding finding) {
        output.setTestFinding(finding.name());
    }

    /** @param findings those of an output in which secrets are masked already */
    public synchronized void findings(Findings findings) {
        var reported = CheckFindings.newBuilder()
                .setCount(findings.count())
                .setFiles(findings.files())
                .setMessages(findings.messages());
        findings.groups()
                .forEach(group -> reported.addGroups(
                        CheckFindings.Group.newBuilder().setPattern(group.pattern()).setCount(group.count())));
        output.setFindings(reported);
    }

    /** @param paths the step paths of the parts whose changes a merge has left out */
    public synchronized void leftOutParts(List<String> paths) {
        output.clearLeftOutParts().addAllLeftOutParts(paths);
    }

    /** @param paths the files that a proof has taken from its patch */
    public synchronized void testFiles(Collection<String> paths) {
        output.clearTestFiles().addAllTestFiles(paths.stream().limit(OutputLimits.MAX_ELEMENTS).map(mask::on).toList());
    }

    /** @param digest the key under which the result is kept for reuse; an empty key withdraws an earlier one, so the result is not kept */
    public synchronized void keepForReuse(String digest) {
        output.setReuseKey(digest);
    }

    public synchronized void keyRefused(boolean refused) {
        output.setKeyRefused(refused);
    }

    /** Records whether the gateway has given up the provider of the last call. */
    public synchronized void providerDown(boolean down) {
        output.setProviderDown(down);
    }

    public synchronized void reused() {
        output.setReused(true);
    }

    /** @param warning why the item is to check, or was not checked; empty: all values were found */
    public void sources(ItemSources all, String warning) {
        var inMemory = all.withFewerExcerpts(MemoryVariables.MAX_VALUE_BYTES).within(MemoryVariables.MAX_VALUE_BYTES);
        var inLedger = inMemory.within(ItemSources.MAX_LEDGER_BYTES);
        var json = inLedger.json();
        longSources = inLedger.equals(inMemory) ? "" : inMemory.json();
        if (!warning.isEmpty()) {
            say("warning: " + warning);
        }
        synchronized (this) {
            output.getSourcesBuilder().setJson(json).setWarning(mask.on(warning));
        }
        // A value that was found needs no mark, so it is no loss if its place is left out.
        if (inMemory.marks() < all.marks()) {
            sourcesLost("1 MiB holds only " + inMemory.marks() + " of the " + all.marks()
                    + " values to check; split the item");
        }
    }

    /** The JSON of sources that are too long for the ledger; empty: there are none. */
    public String longSources() {
        return longSources;
    }

    /** @param masked the text of the item, as the shared memory keeps it */
    public synchronized void text(String content, String masked) {
        text = new Text(content, masked);
    }

    /** Returns the item's text once; null: it has none. */
    public synchronized @Nullable Text takeText() {
        var taken = text;
        text = null;
        return taken;
    }

    public synchronized void sourcesStored(String digest) {
        output.getSourcesBuilder().setDigest(digest);
    }

    public synchronized void sourcesLost(String reason) {
        var sentence = mask.on("sources are incomplete: " + reason);
        log.accept("warning: " + sentence);
        output.getSourcesBuilder().setLoss(sentence);
    }

    public synchronized void logTail(String lines) {
        output.setLogTail(lines);
    }

    /** What is kept for reuse with a result whose lookup has not ended. */
    public synchronized Output earlyReport(String resultFlaw, ItemSources doubts) {
        return Output.newBuilder()
                .setReuseKey(output.getReuseKey())
                .addAllWarnings(output.getWarningsList())
                .setResultFlaw(resultFlaw)
                .setSources(Sources.newBuilder().setJson(doubts.within(ItemSources.MAX_LEDGER_BYTES).json()))
                .build();
    }

    public synchronized Output report(String resultFlaw) {
        return output.setResultFlaw(resultFlaw).build();
    }
}
