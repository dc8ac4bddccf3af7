package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Limits on the cost, with a scripted model that has the prices of Claude Sonnet 4.5. */
@OnSharedSwarm
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CostIT {
    private static final int COMMANDS = 45;
    private static final String FIX = "swarm fix 'grep -q right f' -n costs";

    private final ScriptedProvider provider = new ScriptedProvider();
    private final LlmSwarm llm;
    private final Terminal terminal;
    private volatile Path folder = Path.of("/");

    CostIT(LocalSwarm swarm) throws IOException {
        llm = new LlmSwarm(swarm, "costs")
                .apply("""
                        topology: mesh
                        replicas: 1
                        hiveMind: {replicas: 1}
                        memory: {replication: 1}
                        neural: {enabled: false}
                        agentTemplate:
                          llm: {endpoint: '%s', model: scripted, secretRef: {name: llm-key}, prices: {scripted: {input: 3, output: 15, cacheRead: 0.3, currency: USD}}}
                        """
                        .formatted(provider.endpoint()))
                .ready();
        terminal = new Terminal(script -> swarm.bash("cd " + folder + "\n" + script));
    }

    @AfterAll
    void end() {
        llm.close();
        provider.close();
    }

    /** The conversation grows by 3,000 tokens a turn, and all earlier ones are cached. */
    @BeforeEach
    void workLong(@TempDir Path empty) {
        folder = empty;
        terminal.ok("mkdir project; echo wrong > project/f");
        folder = empty.resolve("project");
        provider.served.clear();
        provider.model = turn -> turn.outputs().size() < COMMANDS
                ? ScriptedProvider.shell("echo right > f; echo " + turn.outputs().size())
                : "SAY Fixed.";
        provider.chatUsage = turn -> "{\"prompt_tokens\": " + 3_000 * (turn.outputs().size() + 1)
                + ", \"completion_tokens\": 100, \"prompt_tokens_details\": {\"cached_tokens\": "
                + 3_000 * turn.outputs().size() + "}}";
    }

    @Test
    void aPromptWithoutABudgetStopsAtTheDefaultAndGoesOnWhenItIsRaised() {
        provider.model = turn -> turn.outputs().size() < 4 ? ScriptedProvider.shell("true") : "SAY Done.";
        provider.chatUsage = _ -> "{\"prompt_tokens\": 10, \"completion_tokens\": 399990}";

        var status = llm.run("unbudgeted", "executor: llm, tools: [shell]", "Go.");

        assertTrue(
                status.path("message")
                        .asText()
                        .contains("1000000 tokens is spent (1200000 were used); this is the default"),
                status::toString);
        terminal.ok("swarm task retry -n costs unbudgeted --tokens 3000000 --wait").says("Done.");
    }

    @Tag("thorough")
    @Test
    void theDefaultFollowsTheItemsOfATaskButNotThoseOfItsOriginal() {
        var budgetOf = "kubectl -n costs get swarmtask %s -o jsonpath={.spec.budget.tokens}";
        var submit = "swarm task submit -n costs --type absent --rows rows.csv --name ";

        terminal.ok("seq 0 10000 > rows.csv; " + submit + "many --prompt Go.").says("budget: 50,000,000 tokens");
        terminal.ok("seq 0 3 > rows.csv; " + submit + "few --from many");

        assertEquals("50000000", terminal.value(budgetOf.formatted("many")));
        assertEquals("", terminal.value(budgetOf.formatted("few")));
        terminal.ok("kubectl -n costs delete swarmtask many few");
    }

    private boolean wasToldToFinish() {
        return provider.served.stream().anyMatch(turn -> turn.request().toString().contains("nearly spent"));
    }

    @Test
    void aLongAndCachedConversationFitsIntoTheDefaultBudget() {
        terminal.ok(FIX + " --candidates 1 --no-patch-review --report ../report.json")
                .says("budget: $3.00; --max-cost changes it", "Proven:", "3,243,000 input", "Cost: $1.41.");

        assertFalse(wasToldToFinish());
        assertEquals("1", terminal.value("grep -c -m1 USD ../report.json"));
        terminal.ok("swarm usage -n costs").says("which cost $");
    }

    @Test
    void aCandidateStopsAtItsShareOfTheCostAndARetryRaisesTheLimit() {
        terminal.run(FIX + " --candidates 1 --max-cost 0.2 --report ../report.json")
                .says("this step's share ($0.18) of the task's budget of $0.20 is spent", "Cost: $0.185.");
        assertTrue(wasToldToFinish());

        terminal.ok(
                "swarm task retry -n costs --max-cost 3 --wait $(grep -o -m1 'fix-[a-z0-9]*' ../report.json | head -1)")
                .says("Proven:", "Calls: " + (COMMANDS + 2) + ".");
    }

    @Test
    void eachModelNeedsItsPriceAndTheCheaperOneGetsAThirdOfTheCost() {
        var both = FIX + " --model cheap --model large --no-patch-review";
        terminal.ok(
                "export KEY=%s; swarm llm use -n costs --keep-default cheap --endpoint %2$s --key-env KEY large --endpoint %2$s --key-env KEY --price 3,15,0.3"
                        .formatted(ScriptedProvider.KEY, provider.endpoint()));
        provider.served.clear();

        terminal.run(both + " --max-cost 1").says("--max-cost needs the price of cheap");
        terminal.run("swarm task submit -n costs --wait --model cheap --max-cost 1 --prompt Go.")
                .says("the price of the model cheap is not known");
        assertEquals(0, provider.served.size());

        terminal.ok("swarm llm use -n costs --keep-default cheap --price 100,100");
        provider.model = turn -> turn.request().path("model").asText().equals("cheap")
                ? ScriptedProvider.shell("echo " + turn.outputs().size())
                : turn.outputs().isEmpty() ? ScriptedProvider.shell("echo right > f") : "SAY Fixed.";
        terminal.ok(both).says("budget: $3.00", "Proven:", "Cost: $1.85 (cheap: $1.83, large: $0.0219).");
    }

    @Test
    void theTasksOfOneCallFromPythonShareTheirCost() {
        assumeTrue(llm.swarm().bash("python3 -c 'import httpx, pathspec' && echo found").out().contains("found"),
                "python3 with httpx and pathspec: pip install ./clients/python");
        provider.model = _ -> "SAY yes";

        var output = llm.swarm()
                .bash("""
                        exec 3< <(exec "${java[@]}" proxy -n costs); trap "kill $!" EXIT
                        read -ru 3 line; eval "$line"
                        PYTHONPATH=clients/python python3 -Bc 'import swarm_client; swarm_client.Swarm().map(["a"], prompt="Go.", combine="Add.", budget={"cost": 0.01})' 2>&1
                        """)
                .out();

        assertTrue(output.contains("budget of $0.00 is spent"), output);
        assertEquals(1, provider.served.size());
    }
}
