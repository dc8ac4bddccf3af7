package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConflictsTest extends DeliveryFixture {
    ConflictsTest(@TempDir Path folder) {
        super(folder);
    }

    private List<String> warnings() {
        return assertInstanceOf(Outcome.Delivered.class, deliver(task(""))).warnings();
    }

    @Test
    void theServerIsNotAskedWhileTheBaseHasNotMoved() {
        assertEquals(List.of(), warnings());
        assertFalse(server.calls.contains("reviews.conflict"));
    }

    @Test
    void aConflictIsNamedOnceTheServerKnowsIt() {
        person.push("main", plain("cart.py", "theirs"));
        var answers = List.of(Reviews.Conflict.NOT_YET_KNOWN, Reviews.Conflict.YES).iterator();
        server.before("reviews.conflict", () -> repository.pullRequests.getFirst().conflict = answers.next());

        assertEquals(List.of(
                "the pull request conflicts with its base main; merge main into its branch by hand, because the swarm does not resolve conflicts"),
                warnings());
    }

    @Test
    void aServerThatDoesNotAnswerTheQuestionDoesNotFailTheDelivery() {
        person.push("main", plain("cart.py", "theirs"));
        server.fail("reviews.conflict", ForgeException.unavailable("the server is away", Duration.ZERO));

        assertEquals(
                List.of("it is not known whether the pull request can be merged into main, because the server is away"),
                warnings());
    }

    @Test
    void theOutcomeSaysThatThereIsAConflict() {
        person.push("main", plain("cart.py", "theirs"));
        server.before("reviews.conflict", () -> repository.pullRequests.getFirst().conflict = Reviews.Conflict.YES);

        assertTrue(assertInstanceOf(Outcome.Delivered.class, deliver(task(""))).conflicts());
    }
}
