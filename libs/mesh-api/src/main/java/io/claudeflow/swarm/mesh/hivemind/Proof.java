package io.claudeflow.swarm.mesh.hivemind;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether the patch that has won a vote is proven, which means that the check fails without its fix and passes with it.
 *
 * @param reason a word for programs, such as {@value #TESTS_FAIL_WITHOUT_FIX} or {@code NoTest}
 * @param message a sentence for people, which begins with "Proven" or "Not proven"
 * @param tests the first few of the patch's test files, if the check has run with them alone
 * @param review {@value #ACCEPTED}, {@value #OBJECTED} or {@value #UNANSWERED}; null if no review was asked for
 * @param expectations the lines of existing tests that the patch changes, as a diff; null if it changes none, or removes or skips tests
 */
public record Proof(boolean proven, String reason, String message, List<String> tests, @Nullable String review,
        @Nullable String expectations) {

    /** The reason of a patch that its own tests prove. */
    public static final String TESTS_FAIL_WITHOUT_FIX = "TestsFailWithoutFix";
    /** The reason of a patch that changes what existing tests expect, which then fail without its fix. */
    public static final String CORRECTS_TESTS = "CorrectsTests";
    /** The reasons of a patch that may pass only because it has weakened the check. */
    public static final List<String> WEAKENING = List.of("ChangesTests", "WeakensCheck");
    /** The reason of a patch that drops code which its task does not concern. */
    public static final String DROPS_CODE = "DropsCode";
    /** The reason of a patch that would weaken the check, if its request did not ask for that. */
    public static final String AS_REQUESTED = "AsRequested";
    /** A person says yes to the delivery of a distrusted patch with this annotation of its SwarmTask. The value is {@code status.pullRequest.committedAt}. */
    public static final String CONSENT_ANNOTATION = "swarm.claudeflow.io/deliver-patch-of";
    public static final String ACCEPTED = "Accepted";
    public static final String OBJECTED = "Objected";
    public static final String UNANSWERED = "Unanswered";

    public Proof {
        tests = List.copyOf(tests);
    }

    /** Whether a patch with this verdict is applied or delivered only after a person has said yes. */
    public static boolean distrusts(@Nullable String reason, @Nullable String review) {
        return OBJECTED.equals(review) || DROPS_CODE.equals(reason) || reason != null && WEAKENING.contains(reason);
    }
}
