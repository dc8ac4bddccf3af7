package io.claudeflow.swarm.arch;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.claudeflow.swarm.arch.wrong.Talker;
import java.io.Console;
import java.io.FileDescriptor;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The command, the MCP server and the console share the jobs and the client, so these libraries reach their user only through a Caller. */
class LibrariesTest {
    private static ArchRule withoutTerminal(String... packages) {
        return noClasses().that()
                .resideInAnyPackage(packages)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("picocli..", House.module("swarm-cli").packages())
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Console.class, IO.class, FileDescriptor.class)
                .orShould()
                .accessField(System.class, "in")
                .orShould()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err")
                .because("the standard streams of the MCP server carry its protocol, and the console has no terminal");
    }

    @Test
    void theJobsAndTheClientUseNeitherPicocliNorATerminal() {
        withoutTerminal(House.module("libs/jobs").packages(), House.module("libs/swarm-client").packages())
                .check(House.CLASSES);
    }

    @Test
    void theRuleFindsEachUseOfATerminal() {
        var wrong = new ClassFileImporter().importClasses(Talker.class);
        var found = withoutTerminal(Talker.class.getPackageName()).evaluate(wrong).getFailureReport().toString();

        for (var use : List.of("System.in", "System.out", "System.err", "java.io.Console", "java.lang.IO", "picocli")) {
            assertTrue(found.lines().skip(1).anyMatch(line -> line.contains(use)), use + " is not in: " + found);
        }
    }
}
