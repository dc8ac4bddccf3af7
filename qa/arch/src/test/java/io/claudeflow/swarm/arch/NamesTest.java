package io.claudeflow.swarm.arch;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import org.junit.jupiter.api.Test;

class NamesTest {
    static final ArchRule TYPES = noClasses().that(House.WRITTEN_BY_US)
            .should()
            .haveNameMatching(".*(Impl|Utils?|Helpers?|[a-z]Manager)(\\$.*)?")
            .orShould()
            .haveNameMatching(".*[.$](Base|Abstract)[A-Z].*")
            .because("a name says what differs or what it decides");

    /** Words of an earlier vocabulary for which Raft, Kubernetes and Vert.x have names: docs/internals/architecture.md says what to open for what. */
    static final ArchRule RETIRED = noClasses().that(House.WRITTEN_BY_US)
            .should()
            .haveNameMatching(
                    ".*(Desk|Door|Doorkeeper|Crew|Lane|Bench|Hindrance|Upkeep|Surroundings|Letter|Rehearsal|Proceedings"
                            + "|Council|Holdings|Wish|Bringing|Picture|Trouble|Enrolment|Tidings|Keeper|Facts|Wire)(\\$.*)?")
            .because("a type has the name that its field gives it");

    @Test
    void retiredWordsStayRetired() {
        RETIRED.check(House.CLASSES);
    }

    @Test
    void noTypeHasANameThatSaysNothing() {
        TYPES.check(House.CLASSES);
    }

    @Test
    void noPackageIsADrawerForTheRest() {
        classes().should()
                .resideOutsideOfPackages("..common..", "..misc..", "..util..", "..utils..", "..helper..", "..impl..")
                .because("packages are features")
                .check(House.CLASSES);
    }
}
