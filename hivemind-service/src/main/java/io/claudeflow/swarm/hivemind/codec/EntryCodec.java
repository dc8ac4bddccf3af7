package io.claudeflow.swarm.hivemind.codec;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.claudeflow.swarm.hivemind.codec.v1.CommandRecord;
import io.claudeflow.swarm.hivemind.codec.v1.EntryRecord;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Converts log entries to bytes and back. */
public final class EntryCodec {
    private EntryCodec() {}

    /** Encodes a single command for {@link #entry}, so that its size is known before it is proposed. */
    public static EncodedCommand command(LedgerCommand command) {
        var encoded = CommandRecords.write(command);
        return new EncodedCommand(encoded, encoded.getSerializedSize());
    }

    /** An entry of commands that are already encoded. */
    public static byte[] entry(long epoch, long time, long wallMillis, long salt, List<EncodedCommand> commands) {
        return entry(LedgerEntry.FEATURE_LEVEL, epoch, time, wallMillis, salt, commands);
    }

    private static byte[] entry(int level, long epoch, long time, long wallMillis, long salt,
            List<EncodedCommand> commands) {
        var entry = EntryRecord.newBuilder()
                .setFeatureLevel(level)
                .setEpoch(epoch)
                .setTime(time)
                .setWallMillis(wallMillis)
                .setSalt(salt);
        commands.forEach(command -> entry.addCommands(command.body));
        return bytes(entry.build());
    }

    public static byte[] write(LedgerEntry entry) {
        return entry(entry.featureLevel(), entry.epoch(), entry.time(), entry.wallMillis(), entry.salt(),
                entry.commands().stream().map(EntryCodec::command).toList());
    }

    /**
     * Reads an entry.
     *
     * @throws UnreadableException when the bytes are damaged, or of a feature level that this release does not know
     */
    public static LedgerEntry read(ByteBuffer bytes) {
        try {
            var entry = EntryRecord.parseFrom(bytes);
            checkLevel("log entry", entry.getFeatureLevel());
            return new LedgerEntry(entry.getFeatureLevel(), entry.getEpoch(), entry.getTime(), entry.getWallMillis(),
                    entry.getSalt(), entry.getCommandsList().stream().map(CommandRecords::read).toList());
        } catch (InvalidProtocolBufferException e) {
            throw new UnreadableException("the log entry is damaged: " + e.getMessage(), e);
        }
    }

    /** Refuses what a later release has stored. */
    static void checkLevel(String what, int level) {
        if (level < 1 || level > LedgerEntry.FEATURE_LEVEL) {
            throw new UnreadableException("the " + what + " has feature level " + level + ", this release reads 1 to "
                    + LedgerEntry.FEATURE_LEVEL + ": start the release that wrote it", null);
        }
    }

    /** Equal messages give equal bytes, because maps are written sorted. */
    static byte[] bytes(MessageLite message) {
        var bytes = new byte[message.getSerializedSize()];
        var out = CodedOutputStream.newInstance(bytes);
        out.useDeterministicSerialization();
        try {
            message.writeTo(out);
            out.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException("no I/O happens on an array", e);
        }
        return bytes;
    }

    /** An encoded command and its size. */
    public static final class EncodedCommand {
        private final CommandRecord body;
        private final int size;

        private EncodedCommand(CommandRecord body, int size) {
            this.body = body;
            this.size = size;
        }

        public int size() {
            return size;
        }
    }
}
