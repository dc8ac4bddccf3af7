package io.claudeflow.swarm.mesh.agent;

import java.util.Arrays;

/** What an agent reports about tests, so that the ledger can tell whether a patch is proven. The names are stored. */
public enum TestFinding {
    /** The step has reported nothing. */
    UNKNOWN,
    /** A candidate's patch changes no test file. */
    NO_TESTS,
    /** A candidate's patch changes no test file, and the task protects the project's tests. */
    TESTS_PROTECTED,
    /** A candidate's patch changes only test files. */
    ONLY_TESTS,
    /** A candidate's patch has its tests inside source files, and they cannot be taken without the fix. */
    INSEPARABLE_TESTS,
    /** A candidate's patch changes tests and other files. */
    TESTS_AND_FIX,
    /** A baseline or a proof has passed. */
    CHECK_PASSED,
    /** A baseline or a proof has run to its end, and has failed. */
    CHECK_FAILED,
    /** A run of the check has timed out, was killed, or has met a port that was in use. */
    CHECK_DISTURBED,
    /** A baseline has failed, and names a hidden file, a hidden variable or a missing dependency. */
    CHECK_LACKS_DEPENDENCY,
    /** A baseline or the check of a patch has failed, and seems to need the network, about which its task says nothing. */
    CHECK_LACKS_NETWORK,
    /** The check of a patch has failed with fewer findings than the baseline, but the checker may have stopped early. */
    FINDINGS_VANISHED;

    /** Whether the check has run to its end, and has failed. */
    public boolean isFailure() {
        return this == CHECK_FAILED || this == CHECK_LACKS_DEPENDENCY;
    }

    /** A name that this release does not know counts as {@link #UNKNOWN}. */
    public static TestFinding named(String name) {
        return Arrays.stream(values()).filter(finding -> finding.name().equals(name)).findFirst().orElse(UNKNOWN);
    }
}
