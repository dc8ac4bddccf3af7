package io.claudeflow.swarm.hivemind.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.claudeflow.swarm.hivemind.codec.v1.BallotRecord;
import io.claudeflow.swarm.hivemind.codec.v1.CouncilRecord;
import io.claudeflow.swarm.hivemind.codec.v1.CountedCallsRecord;
import io.claudeflow.swarm.hivemind.codec.v1.DrainRecord;
import io.claudeflow.swarm.hivemind.codec.v1.FooterRecord;
import io.claudeflow.swarm.hivemind.codec.v1.HeaderRecord;
import io.claudeflow.swarm.hivemind.codec.v1.RetryRecord;
import io.claudeflow.swarm.hivemind.codec.v1.SnapshotRecord;
import io.claudeflow.swarm.hivemind.codec.v1.StepRecord;
import io.claudeflow.swarm.hivemind.codec.v1.TaskRecord;
import io.claudeflow.swarm.hivemind.codec.v1.TotalsRecord;
import io.claudeflow.swarm.hivemind.codec.v1.VoteRecord;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.client.ClientSession;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.llm.LlmImage;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.swarm.Drain;
import io.claudeflow.swarm.hivemind.ledger.swarm.Register;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.RetryBudget;
import io.claudeflow.swarm.hivemind.ledger.task.RunHistory;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskTotals;
import io.claudeflow.swarm.hivemind.ledger.task.Tombstone;
import io.claudeflow.swarm.voting.Decision;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/** Writes and reads the ledger's image as a stream of length-prefixed records. The last record is a footer with the record count and a checksum. */
public final class SnapshotCodec {
    /**
     * The maximum total size of the steps or ballots that are nested in the record of their task or decision. 
     * Above it, each step or ballot gets its own record, because Protobuf can neither write nor read a
     * message of 2 GiB.
     */
    public static final int MAX_NESTED_BYTES = 16 << 20;

    private SnapshotCodec() {}

    /** Writes and flushes, but does not close the stream. Equal images give equal bytes. */
    public static void write(LedgerImage image, OutputStream target) throws IOException {
        write(image, target, MAX_NESTED_BYTES);
    }

    static void write(LedgerImage image, OutputStream target, int maxNestedBytes) throws IOException {
        var out = new Writer(target, maxNestedBytes);
        out.write(SnapshotRecord.newBuilder().setHeader(header(image)));
        for (var agent : image.agents()) {
            out.write(SnapshotRecord.newBuilder().setAgent(AgentRecords.write(agent)));
        }
        for (var task : image.tasks()) {
            out.write(TaskRecords.write(task));
        }
        for (var tombstone : image.tombstones()) {
            out.write(SnapshotRecord.newBuilder().setTombstone(ClientRecords.write(tombstone)));
        }
        for (var client : image.clients()) {
            out.write(SnapshotRecord.newBuilder().setClient(ClientRecords.write(client)));
        }
        out.write(SnapshotRecord.newBuilder().setCouncil(DecisionRecords.write(image.decisions())));
        for (var decision : image.decisions().decisions()) {
            out.write(DecisionRecords.write(decision));
        }
        for (var history : image.histories()) {
            out.write(SnapshotRecord.newBuilder().setHistory(TaskRecords.write(history)));
        }
        for (var register : image.registers()) {
            out.write(SnapshotRecord.newBuilder().setRegister(RegisterRecords.write(register)));
        }
        for (var account : image.llm().accounts()) {
            out.write(SnapshotRecord.newBuilder().setAccount(LlmCodec.write(account)));
        }
        for (var pause : image.llm().pauses()) {
            out.write(SnapshotRecord.newBuilder().setPause(LlmCodec.write(pause)));
        }
        if (!image.llm().calls().isEmpty()) {
            out.write(SnapshotRecord.newBuilder()
                    .setCountedCalls(CountedCallsRecord.newBuilder().addAllIds(image.llm().calls())));
        }
        out.finish();
        target.flush();
    }

    /** Writes records, and keeps their count and checksum for the footer. */
    private static final class Writer {
        private final CRC32C checksum = new CRC32C();
        private final CodedOutputStream out;
        private final int maxNestedBytes;
        private long records;

        Writer(OutputStream target, int maxNestedBytes) {
            this.maxNestedBytes = maxNestedBytes;
            out = CodedOutputStream.newInstance(new CheckedOutputStream(target, checksum));
            out.useDeterministicSerialization();
        }

        void write(TaskRecord task) throws IOException {
            if (fitsNested(task.getStepsList())) {
                write(SnapshotRecord.newBuilder().setTask(task));
                return;
            }
            for (var step : task.getStepsList()) {
                write(SnapshotRecord.newBuilder().setStep(step));
            }
            write(SnapshotRecord.newBuilder().setTask(task.toBuilder().clearSteps()));
        }

        void write(VoteRecord vote) throws IOException {
            if (fitsNested(vote.getBallotsList())) {
                write(SnapshotRecord.newBuilder().setVote(vote));
                return;
            }
            for (var ballot : vote.getBallotsList()) {
                write(SnapshotRecord.newBuilder().setBallot(ballot));
            }
            write(SnapshotRecord.newBuilder().setVote(vote.toBuilder().clearBallots()));
        }

        private boolean fitsNested(List<? extends MessageLite> nested) {
            return nested.stream().mapToLong(MessageLite::getSerializedSize).sum() <= maxNestedBytes;
        }

        void write(SnapshotRecord.Builder next) throws IOException {
            var record = next.build();
            out.writeUInt32NoTag(record.getSerializedSize());
            record.writeTo(out);
            records++;
        }

        void finish() throws IOException {
            out.flush();
            var footer = FooterRecord.newBuilder().setRecords(records).setCrc32C((int) checksum.getValue());
            write(SnapshotRecord.newBuilder().setFooter(footer));
            out.flush();
        }
    }

    /**
     * Reads up to the last record, but does not close the stream.
     *
     * @throws UnreadableException when the bytes are damaged or cut, or of a feature level that this release does not know
     */
    public static LedgerImage read(InputStream source) throws IOException {
        return read(source, true);
    }

    /** Fails as {@link #read} does, but holds only one task in memory at a time. */
    public static void check(InputStream source) throws IOException {
        read(source, false);
    }

    private static LedgerImage read(InputStream source, boolean withTasks) throws IOException {
        var checksum = new CRC32C();
        var in = new CheckedInputStream(source, checksum);
        LedgerImage.@Nullable Header header = null;
        var agents = new ArrayList<Agent>();
        var tasks = new ArrayList<Task>();
        var tombstones = new ArrayList<Tombstone>();
        var clients = new ArrayList<ClientSession>();
        var council = CouncilRecord.getDefaultInstance();
        var decisions = new ArrayList<Decision>();
        var histories = new ArrayList<RunHistory>();
        var registers = new ArrayList<Register>();
        var accounts = new ArrayList<Account>();
        var pauses = new ArrayList<Pause>();
        var calls = new ArrayList<Long>();
        var steps = new ArrayList<StepRecord>();
        var ballots = new ArrayList<BallotRecord>();
        try {
            for (long records = 0;; records++) {
                int expectedCrc = (int) checksum.getValue();
                var record = next(in);
                switch (record.getBodyCase()) {
                    case HEADER -> header = header(record.getHeader());
                    case AGENT -> agents.add(AgentRecords.read(record.getAgent()));
                    case STEP -> steps.add(record.getStep());
                    case TASK -> {
                        tasks.add(TaskRecords.read(record.getTask().toBuilder().addAllSteps(steps).build()));
                        steps.clear();
                        if (!withTasks) {
                            tasks.clear();
                        }
                    }
                    case TOMBSTONE -> tombstones.add(ClientRecords.read(record.getTombstone()));
                    case CLIENT -> clients.add(ClientRecords.read(record.getClient()));
                    case COUNCIL -> council = record.getCouncil();
                    case BALLOT -> ballots.add(record.getBallot());
                    case VOTE -> {
                        decisions
                                .add(DecisionRecords.read(record.getVote().toBuilder().addAllBallots(ballots).build()));
                        ballots.clear();
                    }
                    case HISTORY -> histories.add(TaskRecords.read(record.getHistory()));
                    case REGISTER -> registers.add(RegisterRecords.read(record.getRegister()));
                    case ACCOUNT -> accounts.add(LlmCodec.read(record.getAccount()));
                    case PAUSE -> pauses.add(LlmCodec.read(record.getPause()));
                    case COUNTED_CALLS -> calls.addAll(record.getCountedCalls().getIdsList());
                    case FOOTER -> {
                        var footer = record.getFooter();
                        if (header == null || footer.getRecords() != records || footer.getCrc32C() != expectedCrc) {
                            throw new UnreadableException("the snapshot's checksum or count does not match", null);
                        }
                        return new LedgerImage(header, agents, tasks, tombstones, clients,
                                DecisionRecords.read(council, decisions), histories, registers,
                                new LlmImage(accounts, pauses, calls));
                    }
                    case BODY_NOT_SET -> throw new UnreadableException(
                            "the snapshot holds a record that this release does not know", null);
                }
            }
        } catch (InvalidProtocolBufferException e) {
            throw new UnreadableException("the snapshot is damaged: " + e.getMessage(), e);
        }
    }

    private static SnapshotRecord next(InputStream in) throws IOException {
        int first = in.read();
        if (first < 0) {
            throw new UnreadableException("the snapshot is cut: it has no footer", null);
        }
        int size = CodedInputStream.readRawVarint32(first, in);
        if (size < 0) {
            throw new UnreadableException("the snapshot is damaged: a record of " + size + " bytes", null);
        }
        // The length has no upper limit. A corrupt length costs no more memory than the rest of the file, because memory is allocated as bytes arrive.
        var bytes = in.readNBytes(size);
        if (bytes.length < size) {
            throw new UnreadableException("the snapshot is cut in the middle of a record", null);
        }
        return SnapshotRecord.parseFrom(bytes);
    }

    private static HeaderRecord header(LedgerImage image) {
        var header = image.header();
        var record = HeaderRecord.newBuilder()
                .setFeatureLevel(LedgerEntry.FEATURE_LEVEL)
                .setEpoch(header.epoch())
                .setSeq(header.seq())
                .setTime(header.time())
                .setHorizon(header.horizon())
                .setNextIndex(header.nextIndex())
                .setLeaseMillis(header.leaseMillis())
                .setRetries(RetryRecord.newBuilder()
                        .setStock(header.retries().stock())
                        .setTime(header.retries().time()));
        if (header.trust() != null) {
            record.setTrust(AgentRecords.write(header.trust()));
        }
        var drain = header.drain();
        if (drain != null) {
            record.setDrain(DrainRecord.newBuilder()
                    .setDeadline(drain.deadline())
                    .setReason(drain.reason())
                    .setDrained(drain.drained()));
        }
        if (header.membership() != null) {
            record.setMembership(AgentRecords.write(header.membership()));
        }
        if (!header.settings().equals(SwarmSettings.NONE)) {
            record.setArrangement(AgentRecords.write(header.settings()));
        }
        var totals = header.totals();
        if (!totals.equals(TaskTotals.NONE)) {
            record.setTotals(TotalsRecord.newBuilder()
                    .setCompleted(totals.completed())
                    .setFailed(totals.failed())
                    .setCancelled(totals.cancelled())
                    .addAllRuns(totals.runs())
                    .setRunMillis(totals.runMillis()));
        }
        return record.build();
    }

    private static LedgerImage.Header header(HeaderRecord record) {
        EntryCodec.checkLevel("snapshot", record.getFeatureLevel());
        return new LedgerImage.Header(record.getEpoch(), record.getSeq(), record.getTime(), record.getHorizon(),
                record.getNextIndex(), record.getLeaseMillis(),
                record.hasRetries()
                        ? new RetryBudget(record.getRetries().getStock(), record.getRetries().getTime())
                        : RetryBudget.FULL,
                record.hasTrust() ? AgentRecords.read(record.getTrust()) : null,
                record.hasDrain()
                        ? new Drain(record.getDrain().getDeadline(), record.getDrain().getReason(),
                                record.getDrain().getDrained())
                        : null,
                record.hasMembership() ? AgentRecords.read(record.getMembership()) : null,
                record.hasArrangement() ? AgentRecords.read(record.getArrangement()) : SwarmSettings.NONE,
                record.hasTotals() ? totals(record.getTotals()) : TaskTotals.NONE);
    }

    private static TaskTotals totals(TotalsRecord record) {
        return new TaskTotals(record.getCompleted(), record.getFailed(), record.getCancelled(), record.getRunsList(),
                record.getRunMillis());
    }
}
