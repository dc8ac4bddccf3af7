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

    /**
     * The one exception. The reply names the trust, and the package of tokens reads that reply. Both are public types of a release, and
     * cannot move.
     */
    private static final String REPLY = House.ROOT + ".mesh.hivemind.HivemindReply$Credentials";
    private static final String TRUST = House.ROOT + ".mesh.token.Trust";

    @Test
    void packagesHaveNoCycles() {
        NO_CYCLES.ignoreDependency(REPLY, TRUST).check(House.CLASSES);
    }
}
