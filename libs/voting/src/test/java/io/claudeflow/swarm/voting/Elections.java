package io.claudeflow.swarm.voting;

import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Random elections. */
final class Elections {
    private static final List<String> SHARES = List.of("0.5", "0.66", "0.75", "1", "0.334");

    private Elections() {}

    /** One round of an election. */
    record Election(VotingRules rules, Question question, List<Voter> electorate, List<Ballot> ballots) {
        RoundCount count() {
            return new RoundCount(rules, question, Decision.all(question), 1, electorate, ballots);
        }

        /** The same election with one more ballot. */
        Election with(Voter voter, List<Integer> ranking) {
            var more = new ArrayList<>(ballots);
            more.add(ballot(voter.agentUid(), ranking));
            return new Election(rules, question, electorate, more);
        }

        List<Voter> missing() {
            var voted = ballots.stream().map(Ballot::agentUid).toList();
            return electorate.stream().filter(voter -> !voted.contains(voter.agentUid())).toList();
        }
    }

    static Ballot ballot(String voter, List<Integer> ranking) {
        return new Ballot(1, voter, ranking, "", "", 1, "");
    }

    static Question question(int options) {
        return options == 0
                ? Question.yesOrNo("?")
                : new Question("?", Question.Kind.OPTIONS,
                        IntStream.range(0, options).mapToObj(n -> new Question.Option("o" + n, "")).toList());
    }

    static VotingRules rules(String... said) {
        var fields = new HashMap<String, String>();
        for (int i = 0; i < said.length; i += 2) {
            fields.put(said[i], said[i + 1]);
        }
        return VotingRules.of(new DecisionSettings(fields));
    }

    /** Rules that are shared by many elections, because reading them is not under test. */
    static List<VotingRules> someRules(Random random, int many) {
        var rules = new ArrayList<VotingRules>();
        for (int n = 0; n < many; n++) {
            var said = new ArrayList<>(List.of("mode",
                    any(random, List.of("majority", "majority", "weighted", "unanimous", "ranked", "queen")), "ranked",
                    any(random, List.of("borda", "schulze", "irv")), "quorum", any(random, List.of("0", "0.5", "0.8")),
                    "quorumBase", any(random, List.of("electorate", "electorate", "reachable")), "minBallots",
                    String.valueOf(1 + random.nextInt(3)), "tieBreak",
                    any(random, List.of("statusQuo", "queen", "order", "runoff"))));
            if (random.nextBoolean()) {
                said.addAll(List.of("threshold", any(random, SHARES)));
            }
            var one = rules(said.toArray(String[]::new));
            rules.add(random.nextBoolean() ? VotingRules.of(VotingRules.edition(one.settings())) : one);
        }
        return rules;
    }

    static <T> T any(Random random, List<T> some) {
        return some.get(random.nextInt(some.size()));
    }

    static Election any(Random random, VotingRules rules, int most) {
        var question = question(random.nextInt(3) == 0 ? 0 : 2 + random.nextInt(3));
        int voters = rules.mode() == VotingRules.Mode.QUEEN ? 1 : 1 + random.nextInt(most);
        var electorate = new ArrayList<Voter>();
        var ballots = new ArrayList<Ballot>();
        int queen = random.nextInt(voters + 1);
        for (int n = 0; n < voters; n++) {
            long weight = rules.mode() == VotingRules.Mode.MAJORITY ? 1 : 1 + random.nextInt(3);
            boolean votes = random.nextInt(5) > 0;
            electorate.add(new Voter("v" + n, "v" + n, weight * Voter.ONE, n == queen, !votes && random.nextBoolean()));
            if (votes) {
                ballots.add(ballot("v" + n, ranking(random, question.options().size())));
            }
        }
        return new Election(rules, question, electorate, ballots);
    }

    static List<Integer> ranking(Random random, int options) {
        var all = new ArrayList<>(IntStream.range(0, options).boxed().toList());
        Collections.shuffle(all, random);
        return List.copyOf(all.subList(0, random.nextInt(options + 1)));
    }
}
