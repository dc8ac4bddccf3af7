package io.claudeflow.swarm.operator.mesh.template;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whose labels and comments count if the template names people, or if the server cannot say who may push. */
class MaintainersTest extends IssueFixture {
    @Test
    void onlyTheNamedPeopleStartTasksAndReachThePrompt() {
        watch(repositories("maintainers: [Ada]"));
        var ofWriter = labelled(shop);
        var ofAda = shop.openIssue("Title", "Text").label("swarm", "ada");
        ofAda.comment("maintainer", "from a writer");
        ofAda.comment("ada", "from Ada");

        assertEquals("Title\n\nText\n\nA comment by ada:\nfrom Ada", onlyRun().getSpec().parameters().get("issue"));
        assertTrue(said(ofWriter).contains("not among the maintainers"), said(ofWriter));
    }

    @Test
    void theStatusAndTheIssueNameTheRemedyUntilItIsUsed() {
        shop.writers.remove("maintainer");
        shop.whyWritersAreUnknown = Optional.of("the team readers may not push");
        var issue = labelled(shop);

        assertEquals(List.of(), poll());
        assertEquals(List.of(shop.url
                + ": the team readers may not push; name the people whose labels and comments count in spec.repositories.maintainers"),
                issues.warnings(template()));
        assertTrue(said(issue).contains("name that person in spec.repositories.maintainers"), said(issue));

        watch(repositories("maintainers: [maintainer]"));
        issue.label("swarm", "maintainer");
        assertEquals(1, poll().size());
        assertEquals(List.of(), issues.warnings(template()));
    }
}
