package io.claudeflow.swarm.memory.knowledge;

import io.claudeflow.swarm.memory.entry.Value;
import org.jspecify.annotations.Nullable;

/** Port: a finding as the value of an entry. */
public interface FindingCodec {
    Value write(Finding finding);

    /** Null: the value is no finding, because an earlier release has let somebody write into the namespace. */
    @Nullable
    Finding read(Value value);
}
