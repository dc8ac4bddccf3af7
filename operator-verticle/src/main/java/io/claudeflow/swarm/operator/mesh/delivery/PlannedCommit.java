package io.claudeflow.swarm.operator.mesh.delivery;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.claudeflow.swarm.forges.BranchRule;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import java.text.Normalizer;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * What is known of a task's commit before its work begins. Pure.
 *
 * @param author written as {@code Name <address>}
 * @param messages the messages that it may get. A rule is broken only if it allows none of them
 * @param needsNewerBase whether the branch exists and has to get a base that it lacks
 */
record PlannedCommit(String branch, String author, List<String> messages, BooleanSupplier needsNewerBase) {
    /** Throws a ForgeException that names all rules which would refuse the commit, and what to do about each. */
    void check(List<BranchRule> rules) {
        var problems = rules.stream()
                .filter(this::breaks)
                .map(rule -> rule.description() + "; " + advice(rule.subject()))
                .distinct()
                .toList();
        if (!problems.isEmpty()) {
            throw ForgeException.refused(String.join(". Also, ", problems));
        }
    }

    private boolean breaks(BranchRule rule) {
        int bracket = author.lastIndexOf('<');
        return switch (rule.subject()) {
            case PUSH, SIGNATURE -> true;
            case HISTORY -> needsNewerBase.getAsBoolean();
            case BRANCH_NAME -> refuses(rule, branch);
            case AUTHOR_NAME ->
                refuses(rule, Normalizer.normalize(author.substring(0, bracket).strip(), Normalizer.Form.NFC));
            case AUTHOR_ADDRESS -> refuses(rule, author.substring(bracket + 1, author.length() - 1));
            // The servers differ in whether a pattern sees the line feed at the end.
            case MESSAGE -> messages.stream().allMatch(text -> refuses(rule, text) && refuses(rule, text + "\n"));
        };
    }

    /** A pattern that cannot be read here is left to the server. */
    private static boolean refuses(BranchRule rule, String text) {
        try {
            return Pattern.compile(rule.pattern()).matcher(text).find() == rule.negated();
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    private String advice(BranchRule.Subject subject) {
        var branches = branch.startsWith(DeliveryNames.BRANCH_PREFIX)
                ? "the branches below " + DeliveryNames.BRANCH_PREFIX
                : "that branch";
        return switch (subject) {
            case PUSH -> "let the token's user push to " + branches + " in the settings of the repository";
            case SIGNATURE ->
                "the swarm does not sign its commits, so exempt " + branches + " from that rule, or turn it off";
            case HISTORY -> "the branch cannot follow its base, so merge its pull request and delete it, or exempt "
                    + branches + " from one of these rules";
            case BRANCH_NAME -> "let that rule allow " + branch + ", as the swarm's branches begin with "
                    + DeliveryNames.BRANCH_PREFIX;
            case AUTHOR_NAME, AUTHOR_ADDRESS -> "the author is " + author
                    + ", so set spec.pullRequest.author or --author to one that it allows, as in 'Name <address>'";
            case MESSAGE -> "the message begins with '" + messages.getFirst()
                    + "', so set spec.pullRequest.title to a line that it allows, or change the rule";
        };
    }
}
