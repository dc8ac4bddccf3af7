package io.claudeflow.swarm.agent.adapter.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RequestOrderTest {
    private final List<String> sent = new ArrayList<>();
    private final List<Promise<String>> answers = new ArrayList<>();

    private Supplier<Future<String>> request(String name) {
        return () -> Future.future(answer -> {
            sent.add(name);
            answers.add(answer);
        });
    }

    @Test
    void anAnsweredItemIsStoredBeforeFurtherItemsBegin() {
        var order = new RequestOrder(1);
        var first = order.whenQuiet(request("begin 1"));
        var second = order.whenQuiet(request("begin 2"));
        var _ = order.atOnce(request("store 0"));

        answers.get(0).fail("no kept result");
        assertEquals(List.of("begin 1", "store 0"), sent);
        answers.get(1).complete("stored");
        answers.get(2).complete("kept");

        assertEquals(List.of("begin 1", "store 0", "begin 2"), sent);
        assertTrue(first.failed());
        assertEquals("kept", second.result());
    }
}
