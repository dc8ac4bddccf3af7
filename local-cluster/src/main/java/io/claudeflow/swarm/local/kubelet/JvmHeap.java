package io.claudeflow.swarm.local.kubelet;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The Java heap size of a container: 70 % of its memory limit, which also has to cover the rest of the JVM, or else its memory request. */
final class JvmHeap {
    private static final String MEMORY = "memory";
    private static final long MIN_HEAP_BYTES = 16L << 20;

    private JvmHeap() {}

    /** In bytes; 0 when the container has neither limit nor request. */
    static long bytes(@Nullable ResourceRequirements resources) {
        if (resources == null) {
            return 0;
        }
        long limit = bytes(resources.getLimits());
        long request = bytes(resources.getRequests());
        long heap = limit > 0 ? limit * 7 / 10 : request;
        return heap == 0 ? 0 : Math.max(MIN_HEAP_BYTES, heap);
    }

    private static long bytes(@Nullable Map<String, Quantity> amounts) {
        var memory = amounts == null ? null : amounts.get(MEMORY);
        return memory == null ? 0 : memory.getNumericalAmount().longValue();
    }
}
