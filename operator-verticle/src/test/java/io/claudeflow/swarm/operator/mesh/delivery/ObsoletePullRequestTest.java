package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.claudeflow.swarm.forges.Forge.PullRequest.State;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.fake.FakeRepository;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first run of a schedule has opened a pull request, and the next ones change no file. */
class ObsoletePullRequestTest extends DeliveryFixture {
    private final FakeRepository.PullRequest pull;

    ObsoletePullRequestTest(@TempDir Path folder) {
        super(folder);
        pull = delivered(scheduledRun("monday"));
        memory.archives.clear();
    }

    private Outcome.NoChanges run() {
        return assertInstanceOf(Outcome.NoChanges.class, deliver(scheduledRun("tuesday")));
    }

    private void assertStaysOpen(String reason) {
        assertContains("stays open, because " + reason, run().warnings().toString());
        assertEquals(State.OPEN, pull.state);
    }

    @ParameterizedTest
    @CsvSource({"fixed, already has its changes", "newer, has changed the same lines"})
    void itIsClosedWithOneCommentAndALaterPatchGetsANewOne(String inBase, String reason) {
        memory.baseCommit = person.push("main", plain("cart.py", inBase));

        assertContains("closed the obsolete pull request " + pull.url() + ", because main " + reason,
                run().warnings().toString());
        assertEquals(new Outcome.NoChanges(), run());

        assertEquals(List.of(State.CLOSED, 1), List.of(pull.state, pull.comments.size()));
        assertContains(reason, pull.comments.getFirst().text());
        workWrites("again");
        assertEquals(new Outcome.Ready(), check(scheduledRun("wednesday")));
        assertNotEquals(pull, delivered(scheduledRun("wednesday")));
    }

    @Test
    void theMarksAreStoredAsInTheGoldenFile() throws IOException {
        person.push("main", plain("cart.py", "fixed"));
        pull.description = "The description.";
        run();
        var closed = pull.description;
        pull.state = State.OPEN;
        run();

        assertEquals(Files.readString(Path.of("src/test/resources/golden/obsolete-1.txt")),
                String.join("\n---\n", pull.comments.getFirst().text(), closed, pull.description) + "\n");
    }

    @Test
    void aFailureAfterTheCommentLeadsToNoSecondOne() {
        person.push("main", plain("cart.py", "fixed"));
        server.fail("close", ForgeException.refused("a right is missing"));
        assertStaysOpen("a right is missing");
        server.recover();

        run();

        assertEquals(List.of(State.CLOSED, 1), List.of(pull.state, pull.comments.size()));
    }

    @Test
    void itStaysOpenWhileItWouldStillChangeItsBase() {
        person.push("main", plain("other", "1"));
        assertStaysOpen("main does not have its changes");
        assertEquals(List.of(), pull.comments);
    }

    @Test
    void itStaysOpenIfAPersonHasCommittedToIt() {
        person.push("main", plain("cart.py", "fixed"));
        personCommits();
        assertStaysOpen("a person has changed its branch");
    }

    @Test
    void aTaskWithoutAScheduleClosesNothing() {
        person.push("main", plain("cart.py", "fixed"));
        assertEquals(new Outcome.NoChanges(), deliver(task("")));
        assertEquals(State.OPEN, pull.state);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onceReopenedItIsNotClosedAgainAndAPersonWhoClosesItRejectsIt(boolean getsANewPatch) {
        person.push("main", plain("cart.py", "fixed"));
        run();
        pull.state = State.OPEN;
        if (getsANewPatch) {
            workWrites("again");
            assertEquals(pull, delivered(scheduledRun("wednesday")));
            memory.archives.clear();
        }

        assertStaysOpen("a person has reopened it");
        assertStaysOpen("a person has reopened it");

        pull.state = State.CLOSED;
        assertStopped(ConditionCatalog.PULL_REQUEST_CLOSED, "stays closed", check(scheduledRun("thursday")));
    }
}
