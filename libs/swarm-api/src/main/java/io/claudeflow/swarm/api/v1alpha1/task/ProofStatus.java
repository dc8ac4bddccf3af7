package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether the patch that has won is proven. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ProofStatus(
        @JsonPropertyDescription("Whether the check fails without the patch's fix, and passes with it.") //
        @Nullable Boolean proven,
        @JsonPropertyDescription("If it is proven, TestsFailWithoutFix or CheckFailedBefore. Otherwise NoTest, OnlyTests, TestsPassWithoutFix, TestsProtected, InseparableTests, FailureMayBeUnrelated, FlakyCheck, Inconclusive, NoBaseline, NoCheck, CorrectsTests, AsRequested, ReviewerObjects, ChangesTests, WeakensCheck, DropsCode or NoChanges.") //
        @Nullable String reason,
        @JsonPropertyDescription("The verdict as a sentence.") //
        @Nullable String message,
        @JsonPropertyDescription("The first 8 of the patch's test files, if the check has run with them alone.") //
        List<String> tests,
        @JsonPropertyDescription("If the patch had a review: Accepted, Objected or Unanswered. The message has an objection.") //
        @Nullable String review,
        @JsonPropertyDescription("The lines of existing tests that the patch changes, as a diff, unless it removes or skips tests.") //
        @Nullable String expectations) {

    public ProofStatus {
        tests = Absent.list(tests);
    }
}
