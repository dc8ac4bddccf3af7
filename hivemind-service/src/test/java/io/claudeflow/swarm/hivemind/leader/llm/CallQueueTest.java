package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CallQueueTest {
    private final CallQueue queue = new CallQueue();
    private final List<Long> started = new ArrayList<>();
    private int examined;
    private int places;

    private Ticket add(long id, String account, int priority, boolean continues) {
        var ticket = new Ticket(PromptFixture.request(id, new StepKey(account, "", 1), 0), account, priority,
                continues ? queue.earliest(account, 1, id) : id, continues, 1, 0);
        queue.add(ticket);
        return ticket;
    }

    /** The account named full has no budget left. */
    private CallQueue.Turn start(Ticket ticket) {
        examined++;
        if (ticket.account().equals("full")) {
            return CallQueue.Turn.PARKED;
        }
        if (places == 0) {
            return CallQueue.Turn.NEXT;
        }
        places--;
        started.add(ticket.call().id());
        return CallQueue.Turn.LEFT;
    }

    @Test
    void theNextCallOfAnItemGoesBeforeTheFirstCallsOfItsTaskButNotBeforeAnOlderTask() {
        LongStream.range(0, 4).forEach(id -> add(id, id == 0 ? "older" : "t", 0, id == 3));
        places = 4;
        queue.offer(this::start);

        assertEquals(List.of(0L, 3L, 1L, 2L), started);
        assertFalse(queue.hasWaiting());
    }

    @Test
    void aWithdrawnCallGivesItsPlaceToTheNextOfItsLane() {
        var first = add(1, "t", 0, false);
        add(2, "t", 0, false);
        add(3, "u", 0, false);
        queue.remove(first);
        places = 4;
        queue.offer(this::start);

        assertEquals(List.of(2L, 3L), started);
    }

    @Test
    void theWorkForAnEventDoesNotGrowWithTheWaitingCalls() {
        LongStream.range(0, 2_000).forEach(id -> add(id, "full", 90, false));
        LongStream.range(2_000, 4_000).forEach(id -> add(id, "task-" + id, 50, false));

        for (int event = 0; event < 100; event++) {
            places = 1;
            queue.accounts(false).forEach(account -> queue.review(account, this::start));
            queue.offer(this::start);
        }

        assertEquals(LongStream.range(2_000, 2_100).boxed().toList(), started);
        assertEquals(300, examined);
    }
}
