package io.claudeflow.swarm.agent.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.agent.v1.Ahead;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WaitingItemsTest {
    private final List<String> givenBack = new ArrayList<>();
    private long now;
    private final WaitingItems items = new WaitingItems(() -> now,
            (step, ticket) -> givenBack.add(step.getTaskUid() + ticket));

    private static Assign item(String name, long ticket) {
        return TestGateway.shell(TestGateway.step(name, 1), ":")
                .setAhead(Ahead.newBuilder().setTicket(ticket).setSlots(2))
                .build();
    }

    @Test
    void itemsBeginInTheirOrderWhenASlotIsFree() {
        items.add(item("a", 1));
        items.add(item("b", 1));

        assertEquals(Optional.empty(), items.next(2));
        assertEquals(Optional.of(item("a", 1)), items.next(1));
        assertEquals(Optional.of(item("b", 1)), items.next(0));
        assertEquals(List.of(), givenBack);
    }

    @Test
    void anItemThatHasWaitedTooLongDoesNotBeginEvenIfASlotIsFree() {
        items.add(item("a", 1));
        now = WaitingItems.MAX_WAIT_MILLIS;
        items.add(item("b", 2));

        assertEquals(Optional.empty(), items.next(0));
        assertEquals(List.of("a1", "b2"), givenBack);
    }

    @Test
    void aReturnedItemBeginsOnlyWithANewTicket() {
        items.add(item("a", 1));
        items.giveBack(item("a", 1).getStep(), 1);

        items.add(item("a", 1));
        assertEquals(Optional.empty(), items.next(0));
        assertEquals(List.of("a1", "a1"), givenBack);

        items.add(item("a", 2));
        assertEquals(Optional.of(item("a", 2)), items.next(0));
    }
}
