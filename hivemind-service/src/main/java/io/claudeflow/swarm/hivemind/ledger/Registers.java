package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.WriteRegister;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Refused;
import io.claudeflow.swarm.hivemind.ledger.swarm.Register;
import io.claudeflow.swarm.kit.error.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The registers by name, and their limits. None is ever deleted. */
public final class Registers {
    /**
     * Once it is written, conversations have slots of their own and continue after a rerun. The log of an earlier release was applied
     * without these rules, so they begin at one place in the log.
     */
    public static final String CONVERSATIONS = "conversations";
    /** Once it is written, a suspended conversation has the time to finish its call, and the deadline of a suspended judge does not run. */
    public static final String SUSPENSIONS = "suspensions";
    /** The register in which the leader saves which agents it avoids. */
    public static final String EXPERIENCE = "experience";
    /** The register that exists once the log has an eviction, and which is kept because older logs replay to a state with it. */
    public static final String EVICTIONS = "evictions";
    public static final int MAX = 100;
    public static final int MAX_NAME = 63;
    public static final int MAX_VALUE_BYTES = 4 * 1024;

    private final TreeMap<String, Register> registers = new TreeMap<>();

    public Registers(List<Register> all) {
        all.forEach(this::put);
    }

    public void put(Register register) {
        registers.put(register.name(), register);
    }

    public List<Register> all() {
        return List.copyOf(registers.values());
    }

    /** The register of that name, version 0 if it was never written. */
    public Register get(String name) {
        return registers.getOrDefault(name, new Register(name, "", 0));
    }

    /** Why a register cannot have that name; null: it can. */
    public static @Nullable Refused refusal(String name) {
        return name.isEmpty() || name.length() > MAX_NAME
                ? new Refused(ErrorCode.INVALID,
                        "name: has " + name.length() + " characters; a register's has 1 to " + MAX_NAME)
                : null;
    }

    /** Why that write is refused, whatever the register contains; null: it is allowed. */
    public @Nullable Refused refusal(WriteRegister write) {
        int bytes = write.value().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_VALUE_BYTES) {
            return new Refused(ErrorCode.INVALID,
                    "value: has " + bytes + " bytes; a register holds at most " + MAX_VALUE_BYTES);
        }
        if (write.expected() < 0) {
            return new Refused(ErrorCode.INVALID, "expected: " + write.expected() + " is below 0");
        }
        if (registers.size() >= MAX && !registers.containsKey(write.name())) {
            return new Refused(ErrorCode.EXHAUSTED,
                    "there are " + MAX + " registers already, and none is ever deleted: use one of them");
        }
        return refusal(write.name());
    }

    public boolean suspensionRules() {
        return get(SUSPENSIONS).version() > 0;
    }

    public boolean conversationRules() {
        return get(CONVERSATIONS).version() > 0;
    }
}
