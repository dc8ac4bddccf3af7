package io.claudeflow.swarm.hivemind.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SchedulerTest extends TestScheduler {
    @Test
    void conversationsBeyondTheLimitWaitExceptTheFirstOfEachAgentAndOtherStepsGoOn() {
        for (var name : List.of("fast", "slow")) {
            var declaration = new AgentDeclaration(name, name, "pod-" + name, name, 50, List.of(), List.of(), Map.of(),
                    1, true, 1, null);
            scheduler.join(new Agent(declaration, order++, 0, false), new Assignment(name, name, "pod-" + name, "s"), 0,
                    new Scheduler.Load(0, 512), new PlacementPreference(false, 0));
        }
        scheduler.limitConversations(20);
        for (var type : List.of("slow", "fast")) {
            for (int item = 0; item < 30; item++) {
                add(type + item, spec(50, type, List.of(), List.of(), Map.of()).toBuilder().executor("llm").build());
            }
        }
        add("script", plain(50));
        assertEquals(20 + 16 + 1, place().size());
        assertTrue(scheduler.holdsBackConversations());
        scheduler.leave("fast");
        scheduler.release(new Slot("slow", true));
        assertEquals(List.of("slow20>slow"), place());
    }

    @Test
    void typeCapabilitiesLabelsAndNameAreDemands() {
        join("demo-coder-0", "coder", 9, 50, List.of("a", "b"), List.of(), Map.of("zone", "x"));
        join("demo-tester-0", "tester", 9, 50, List.of(), List.of(), Map.of());
        add("type", spec(50, "tester", List.of(), List.of(), Map.of()));
        add("caps", spec(50, null, List.of("b", "a"), List.of(), Map.of()));
        add("label", spec(50, null, List.of(), List.of(), Map.of("zone", "x")));
        add("name", spec(50, null, List.of(), List.of(), Map.of("name", "demo-tester-0")));
        add("short", spec(50, null, List.of(), List.of(), Map.of("name", "tester-0")));
        add("never", spec(50, "tester", List.of("a"), List.of(), Map.of()));
        assertEquals(List.of("type>demo-tester-0", "caps>demo-coder-0", "label>demo-coder-0", "name>demo-tester-0",
                "short>demo-tester-0"), place());
        assertEquals(1, scheduler.waiting());
        join("late", "tester", 1, 50, List.of("a"), List.of(), Map.of());
        assertEquals(List.of("never>late"), place());
    }

    @Test
    void aWarmAgentTakesStepsOfItsTypesOnlyWhileNoOtherIsFree() {
        join("warm", WarmLabels.TYPE, 2, 99, List.of(), List.of(), WarmLabels.of(List.of("coder", "tester")));
        join("coder", "coder", 1, 0, List.of(), List.of(), Map.of());
        add("gpu", spec(50, "analyst", List.of(), List.of(), Map.of()));
        add("first", spec(50, "coder", List.of(), List.of(), Map.of()));
        add("second", spec(50, "coder", List.of(), List.of(), Map.of()));
        add("test", spec(50, "tester", List.of(), List.of(), Map.of()));

        assertEquals(List.of("first>coder", "second>warm", "test>warm"), place());
    }

    @Test
    void aReserveIsGivenWhatNobodyElseMayDo() {
        join("hub", "coordinator", 9, 99, List.of("plan"), List.of("all"), Map.of(), true);
        join("spoke", 1);
        add("any", plain(50));
        add("waits", plain(50));
        add("plan", spec(50, null, List.of("plan"), List.of(), Map.of()));
        add("named", spec(50, null, List.of(), List.of(), Map.of("name", "hub")));
        assertEquals(List.of("any>spoke", "plan>hub", "named>hub"), place(), "a busy spoke is waited for");
        scheduler.leave("spoke");
        assertEquals(List.of("waits>hub"), place(), "nobody else is there");
        join("another", 1);
        add("next", plain(50));
        assertEquals(List.of("next>another"), place());
        add("last", plain(50));
        assertNull(scheduler.choose(plain(50), null));
        scheduler.move("hub", PlacementPreference.ANYWHERE);
        assertEquals(List.of("last>hub"), place());
    }

    @Test
    void ranksComeBeforeLoadAndAStepMayBeForOneAgentAlone() {
        for (var name : List.of("c", "a", "b")) {
            join(name, 2);
            scheduler.move(name, new PlacementPreference(false, name.charAt(0)));
        }
        IntStream.range(0, 3).forEach(n -> add("t" + n, plain(50)));
        assertEquals(List.of("t0>a", "t1>a", "t2>b"), place());
        scheduler.add(new Task(new Task.About("one", TaskOrigin.CLIENT, "ns", "one", "somebody", 1, plain(50), ""),
                new Task.Birth(99, Instant.EPOCH, 0, Step.NEVER, null), 99, List.of(WAITING), false, null, null,
                List.of()),
                WAITING, "a");
        assertEquals(List.of(), place(), "it is busy");
        scheduler.release(new Slot("a", false));
        assertEquals(List.of("one>a"), place());
    }

    @Test
    void theTeamWithTheLeastToDoComesFirstAndAStepMayBeForOneTeam() {
        for (var name : List.of("a1", "a2", "b1", "b2", "b3")) {
            join(name, 2);
            scheduler.move(name, new PlacementPreference(false, 0, List.of("team/" + name.charAt(0))));
        }
        scheduler.occupy(new Slot("b1", false));
        scheduler.occupy(new Slot("b1", false));
        assertEquals(new Scheduler.Load(2, 6), scheduler.load("team/b"));
        IntStream.range(0, 4).forEach(n -> add("t" + n, plain(50)));
        assertEquals(List.of("t0>a1", "t1>a2", "t2>b2", "t3>b3"), place(),
                "0/4, 1/4, then 2/6 before 2/4, 3/6 after it");
        assertEquals("b2", Objects.requireNonNull(scheduler.choose(plain(50), "team/b")).agentUid());
        for (var name : List.of("a1", "a2")) {
            scheduler.leave(name);
        }
        assertEquals(new Scheduler.Load(0, 0), scheduler.load("team/a"));
        assertNull(scheduler.choose(plain(50), "team/a"));
    }

    @Test
    void theReserveGathersTheResultsOfOthers() {
        join("hub", "coordinator", 9, 50, List.of(), List.of(), Map.of(), true);
        join("spoke", "executor", 9, 50, List.of(), List.of(), Map.of());
        var workflow = new Workflow(List.of(subtask("map", null), subtask("reduce", null, "map"),
                subtask("report", "executor", "map")), true);
        var spec = TaskSpec.builder().script("last").workflow(workflow).build();
        for (var path : List.of("sub/map", "sub/reduce", "sub/report", "")) {
            add(path, spec, path);
        }
        assertEquals(List.of("sub/map>spoke", "sub/reduce>hub", "sub/report>spoke", ">hub"), place());
        scheduler.leave("hub");
        add("", spec, "");
        assertEquals(List.of(">spoke"), place());
    }

    @Test
    void theItemsOfTheLastSubtaskGoToOrdinaryAgents() {
        join("hub", "coordinator", 9, 50, List.of(), List.of(), Map.of(), true);
        join("spoke", "executor", 9, 50, List.of(), List.of(), Map.of());
        var workflow = new Workflow(List.of(subtask("list", null), subtask("each", null, "list").each(List.of("a"))),
                true);
        add("item", TaskSpec.builder().script("").workflow(workflow).build(), "sub/each/0");
        assertEquals(List.of("item>spoke"), place());
    }

    private static Subtask subtask(String name, @Nullable String type, String... needs) {
        return Fixtures.subtask(name, "run", List.of(needs), type, null, List.of(), 0, false);
    }

    private void add(String uid, TaskSpec spec, String path) {
        long age = order++;
        var step = new Step(path, StepPhase.WAITING, new Step.Count(0, 0, 0, 0, false), Step.NEVER, null, null,
                new Step.Work(null, Step.NEVER, 0, List.of(), null, null), null, null, null, null, null);
        scheduler.add(new Task(new Task.About(uid, TaskOrigin.CLIENT, "ns", uid, "somebody", 1, spec, ""),
                new Task.Birth(age, Instant.EPOCH, 0, Step.NEVER, null), age, List.of(step), false, null, null,
                List.of()),
                step);
    }

    @Test
    void priorityThenAgeDecideWhoGoesFirst() {
        add("old", plain(50));
        add("young", plain(50));
        add("urgent", spec(90, "coder", List.of(), List.of(), Map.of()));
        join("a", 2);
        assertEquals(List.of("urgent>a", "old>a"), place());
        scheduler.release(new Slot("a", false));
        assertEquals(List.of("young>a"), place());
    }

    @Test
    void whoWaitsLongBecomesUrgent() {
        add("low", "somebody", 0, plain(0));
        add("high", "somebody", 100 * WaitingStep.AGEING_MILLIS - 1, plain(100));
        add("later", "somebody", 100 * WaitingStep.AGEING_MILLIS + 1, plain(100));
        join("a", 3);
        assertEquals(List.of("high>a", "low>a", "later>a"), place());
    }

    @Test
    void submittersShareWhateverTheySubmit() {
        IntStream.range(0, 6).forEach(n -> add("flood-" + n, "flood", 0, plain(50)));
        IntStream.range(0, 2).forEach(n -> add("few-" + n, "few", 1, plain(50)));
        join("a", 9);
        assertEquals(List.of("flood-0>a", "few-0>a", "flood-1>a", "few-1>a", "flood-2>a"), place().subList(0, 5));
    }

    @Test
    void whoCallsEverythingUrgentGainsAPhaseAndNoShare() {
        IntStream.range(0, 40).forEach(n -> add("loud-" + n, "loud", 0, plain(60)));
        IntStream.range(0, 20).forEach(n -> add("calm-" + n, "calm", 0, plain(50)));
        join("a", 50);
        var placed = place();
        assertEquals(10, placed.indexOf("calm-0>a") - 1, "ten points are ten passes, and the tie goes to the older");
        var after = placed.subList(11, 31);
        assertEquals(10, after.stream().filter(step -> step.startsWith("calm")).count(), () -> after.toString());
    }

    @Test
    void anUrgentStepOvertakesTheBacklogOfItsSubmitter() {
        IntStream.range(0, 1_000).forEach(n -> add("t" + n, plain(50)));
        add("urgent", plain(75));
        join("a", 1);
        assertEquals(List.of("urgent>a"), place());
    }

    @Test
    void preferredWordsThenLoadThenPriorityDecideWhoDoesIt() {
        join("plain", "coder", 4, 90, List.of(), List.of(), Map.of());
        join("expert", "coder", 4, 10, List.of(), List.of("java"), Map.of());
        add("t1", spec(50, null, List.of(), List.of("java"), Map.of()));
        add("t2", plain(50));
        add("t3", plain(50));
        assertEquals(List.of("t1>expert", "t2>plain", "t3>plain"), place().stream().toList().subList(0, 3),
                "after t2 both have one of four, so the priority decides");
    }

    @Test
    void equalsShareTheWork() {
        join("a", 1);
        join("b", 1);
        var done = new ArrayList<String>();
        for (int i = 0; i < 4; i++) {
            add("t" + i, plain(50));
            var placed = scheduler.place(1).getFirst().to().agentUid();
            done.add(placed);
            scheduler.release(new Slot(placed, false));
        }
        assertEquals(List.of("a", "b", "a", "b"), done);
    }

    @Test
    void aNewTaskFindsAFreeAgentOnlyWhenNobodyWaits() {
        assertNull(scheduler.choose(plain(50), null));
        join("a", 1);
        assertNotNull(scheduler.choose(plain(50), null));
        assertNull(scheduler.choose(plain(50), null), "the place is taken");
        add("t", plain(50));
        assertTrue(place().isEmpty());
        scheduler.release(new Slot("a", false));
        assertEquals(List.of("t>a"), place());
    }

    @Test
    void whoLeavesIsGivenNothing() {
        join("a", 1);
        scheduler.leave("a");
        add("t", plain(50));
        assertTrue(place().isEmpty());
        scheduler.remove("t", "");
        join("a", 1);
        assertTrue(place().isEmpty());
    }

    @Test
    void manyDifferentDemandsOnManyAgentsStayQuick() {
        IntStream.range(0, 2_000).forEach(n -> join("demo-coder-" + n, 1));
        IntStream.range(0, 2_000)
                .forEach(n -> add("t" + n, spec(50, null, List.of(), List.of(), Map.of("name", "coder-" + n))));
        assertEquals(2_000, scheduler.place(10_000).size());
    }

    @Test
    void theBestSuitedOfAllCrewsDoesItAndTheLeastBusyAmongEquals() {
        join("busy", "coder", 2, 50, List.of(), List.of("java"), Map.of());
        join("idle", "tester", 2, 50, List.of(), List.of("java"), Map.of());
        join("other", "tester", 2, 50, List.of(), List.of("sql"), Map.of());
        scheduler.occupy(new Slot("busy", false));
        add("t1", spec(50, null, List.of(), List.of("java"), Map.of()));
        add("t2", spec(50, "coder", List.of(), List.of("java"), Map.of()));
        add("t3", spec(50, null, List.of(), List.of("java"), Map.of()));
        add("t4", spec(50, null, List.of(), List.of("java"), Map.of()));
        assertEquals(List.of("t1>idle", "t2>busy", "t3>idle", "t4>other"), place());
    }

    @Test
    void manyWishesThatAnyAgentMeetsArePlacedInOrderAndForgottenWhenIdle() {
        IntStream.range(0, 2_000).forEach(n -> add("t" + n, spec(50, null, List.of(), List.of("w" + n), Map.of())));
        join("a", 2_000);
        var expected = IntStream.range(0, 2_000).mapToObj(n -> "t" + n).toList();
        var placed = scheduler.place(10_000).stream().map(placement -> placement.step().taskUid()).toList();
        assertEquals(expected, placed);
        scheduler.leave("a");
        join("b", 1);
        add("again", spec(50, null, List.of(), List.of("w0"), Map.of()));
        assertEquals(List.of("again>b"), place());
    }
}
