package io.claudeflow.swarm.arch;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.library.dependencies.SliceRule;
import org.junit.jupiter.api.Test;

/** No package depends on itself through others. */
class CyclesTest {
    static final SliceRule NO_CYCLES = slices().matching(House.ROOT + ".(**)")
            .should()
            .beFreeOfCycles()
            .because("a package can only be read, tested and moved alone if its dependencies have one direction");

    @Test
    void packagesHaveNoCycles() {
        NO_CYCLES.check(House.CLASSES);
    }
}
