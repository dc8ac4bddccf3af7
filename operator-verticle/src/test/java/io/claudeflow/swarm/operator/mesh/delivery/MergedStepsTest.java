package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pull request of a task in which several steps have changed files. */
class MergedStepsTest extends DeliveryFixture {
    MergedStepsTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void theChangesOfSeveralStepsApplyInTheirOrder() {
        store("sub.second", plain("a/cart.py", "fixed"), plain("b/cart.py", "polished"));

        delivered(task(""));

        assertEquals("polished", contentOnBranch("cart.py"));
    }

    @Test
    void theChangesOfParallelStepsAreMergedByLines() {
        memory.archives.clear();
        store("sub.first", plain("b/notes", "a\nb\nc\n"));
        store("sub.each.0", plain("a/notes", "a\nb\nc\n"), plain("b/notes", "A\nb\nc\n"));
        store("sub.each.1", plain("a/notes", "a\nb\nc\n"), plain("b/notes", "a\nb\nC\n"));

        delivered(task(""));

        assertEquals("A\nb\nC\n", contentOnBranch("notes"));
    }

    @Test
    void stepsThatConflictDeliverNothing() {
        memory.archives.clear();
        store("sub.one", plain("a/cart.py", "old"), plain("b/cart.py", "fixed"));
        store("sub.other", plain("a/cart.py", "old"), plain("b/cart.py", "polished"));

        assertFailed("the changes of one and other conflict in cart.py", deliver(task("")));
        assertNothingDelivered();
    }
}
