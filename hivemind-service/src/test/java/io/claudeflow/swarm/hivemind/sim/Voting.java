package io.claudeflow.swarm.hivemind.sim;

import io.claudeflow.swarm.hivemind.port.DecisionRequests;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.voting.Question;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/** People who open decisions, and agents that vote: each request is repeated until it is answered. */
final class Voting {
    private static final int PATIENCE = 1_000;
    private static final int LONGEST = 6_000;
    private static final Set<ErrorCode> PASSING = Set.of(ErrorCode.UNAVAILABLE, ErrorCode.INDETERMINATE);
    private static final DecisionRequests.Caller PERSON = new DecisionRequests.Caller("user", null);
    private static final List<String> MODES = List.of("majority", "majority", "weighted", "unanimous", "ranked",
            "queen");
    private static final List<String> TIES = List.of("statusQuo", "queen", "order", "runoff");
    private static final List<String> OTHERWISE = List.of("fail", "queen", "retry", "option:a");

    private final Swarm swarm;
    private final Host host;
    private final Map<String, List<DecisionRequests.Receipt>> receipts = new TreeMap<>();
    private int asked;

    Voting(Swarm swarm, Host host) {
        this.swarm = swarm;
        this.host = host;
    }

    /** Opens a decision; every agent votes at some time, or never. */
    boolean ask() {
        var time = swarm.time;
        var options = List.of("a", "b", "c")
                .subList(0, time.between(2, 4))
                .stream()
                .map(name -> new Question.Option(name, ""))
                .toList();
        var question = time.oneIn(2) ? Question.yesOrNo("?") : new Question("?", Question.Kind.OPTIONS, options);
        var mode = time.any(MODES);
        var rules = new DecisionSettings(Map.of("mode", mode, "deadline", time.between(500, LONGEST) + "ms", "close",
                time.oneIn(4) ? "deadline" : "early", "rounds", String.valueOf(time.between(1, 4)), "tieBreak",
                time.any(TIES), "onNoDecision", question.indexOf("a") < 0 ? "fail" : time.any(OTHERWISE)));
        var id = "d" + asked++;
        say(desk -> desk.propose(PERSON, new DecisionRequests.Draft(id, question, rules)), _ -> {
            for (var agent : swarm.agents) {
                for (int round = 1; round <= 2 && !time.oneIn(5); round++) {
                    vote(id, agent.uid, round, question, mode.equals("ranked"));
                }
            }
        });
        return true;
    }

    private void vote(String id, String agentUid, int number, Question question, boolean ranked) {
        var options = question.options().stream().map(Question.Option::name).toList();
        var first = swarm.time.any(options);
        var second = swarm.time.any(options);
        var choice = swarm.time.oneIn(9) ? "abstain" : ranked && !first.equals(second) ? first + " > " + second : first;
        var vote = new DecisionRequests.Vote(agentUid + "/" + number, choice, "", 0);
        host.after(swarm.time.below(LONGEST),
                () -> say(desk -> desk.vote(new DecisionRequests.Caller("agent", agentUid), id, vote),
                        receipt -> receipts.computeIfAbsent(id, _ -> new ArrayList<>()).add(receipt)));
    }

    /** Sends a request to random replicas until one gives a final answer; a refusal is final too. */
    private <T> void say(Function<DecisionRequests, Future<T>> request, Consumer<T> then) {
        var replica = swarm.time.any(swarm.replicas);
        var answered = new AtomicBoolean();
        swarm.network.datagram(host, replica.host, () -> {
            var services = replica.coordinator().role().services();
            Future<T> answer = services == null
                    ? Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, "does not lead"))
                    : request.apply(services.decisions());
            answer.onComplete(result -> swarm.network.datagram(replica.host, host, () -> {
                if (!answered.getAndSet(true)) {
                    if (result.succeeded()) {
                        then.accept(result.result());
                    } else if (result.cause() instanceof SwarmException known && PASSING.contains(known.code())) {
                        host.after(swarm.time.below(PATIENCE), () -> say(request, then));
                    } else if (!(result.cause() instanceof SwarmException)) {
                        throw new Violation("a defect: " + result.cause());
                    }
                }
            }));
        });
        host.after(PATIENCE, () -> {
            if (!answered.getAndSet(true)) {
                say(request, then);
            }
        });
    }

    /** Every receipt must belong to a ballot that the decision still has. */
    void check(DecisionChecker decisions) {
        receipts.forEach((id, given) -> {
            var ballots = decisions.now(id).ballots();
            for (var receipt : given) {
                Violation.unless(ballots.size() >= receipt.index()
                        && ballots.get(receipt.index() - 1).hash().equals(receipt.hash()),
                        "an acknowledged ballot is gone",
                        id + " " + receipt);
            }
        });
    }
}
