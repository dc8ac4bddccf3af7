package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.adapter.RestForge.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.forges.BranchRule;
import io.claudeflow.swarm.forges.BranchRule.Subject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rulesets and the older protection rule of one branch on GitHub. The plan of some repositories has neither. */
record GitHubRules(GitHubForge forge, RestApi repository, String branch) {
    /** These rules keep a commit from being pushed directly to a branch that exists. */
    private static final Set<String> GATES = Set.of("update", "pull_request", "merge_queue", "required_status_checks",
            "required_deployments", "workflows", "code_scanning");
    /** A ruleset that covers this name too singles out no branch. */
    private static final String ANY_BRANCH = "no-such-folder/no-such-branch";
    /** The REST API shows the older rule only to administrators. GraphQL shows what it enforces on the token's user. */
    private static final String OLDER_RULE = """
            query($owner: String!, $name: String!, $ref: String!) {
              repository(owner: $owner, name: $name) { ref(qualifiedName: $ref) { refUpdateRule {
                pattern viewerCanPush requiresSignatures requiredApprovingReviewCount requiredStatusCheckContexts
                allowsForcePushes requiresLinearHistory
              } } }
            }""";

    /** Any ruleset sets the flag {@code protected}, even one for all branches that only forbids forced pushes. */
    boolean isProtected() {
        var json = branchJson();
        if (!json.path("protected").asBoolean()) {
            return false;
        }
        var rules = ofRulesets(branch);
        var general = ofRulesets(ANY_BRANCH).stream().map(GitHubRules::rulesetId).toList();
        return hasOlderRule(json) || rules.isEmpty() || rules.stream()
                .anyMatch(rule -> GATES.contains(text(rule, "/type")) || !general.contains(rulesetId(rule)));
    }

    List<BranchRule> rules() {
        var json = branchJson();
        var found = new ArrayList<BranchRule>();
        var types = new HashSet<String>();
        var byRuleset = ofRulesets(branch).stream()
                .collect(Collectors.groupingBy(GitHubRules::rulesetId, TreeMap::new, Collectors.toList()));
        byRuleset.forEach((id, rules) -> {
            var ruleset = repository.read("/rulesets/" + id).json();
            if (Set.of("never", "pull_requests_only").contains(text(ruleset, "/current_user_can_bypass"))) {
                var name = "the ruleset '" + quote(text(ruleset, "/name")) + "' ";
                for (var rule : rules) {
                    types.add(text(rule, "/type"));
                    translated(rule, name, !json.isMissingNode()).ifPresent(found::add);
                }
            }
        });
        var older = hasOlderRule(json) ? olderRule() : MissingNode.getInstance();
        var name = "the rule for the protected branches '" + quote(text(older, "/pattern")) + "' ";
        if (!older.path("viewerCanPush").asBoolean(true) || older.path("requiredApprovingReviewCount").asInt() > 0
                || !older.path("requiredStatusCheckContexts").isEmpty()) {
            found.add(new BranchRule(Subject.PUSH, name + "forbids pushing directly to " + branch));
        }
        if (older.path("requiresSignatures").asBoolean()) {
            found.add(signature(name));
        }
        if ((types.contains("non_fast_forward") || !older.path("allowsForcePushes").asBoolean(true))
                && (types.contains("required_linear_history") || older.path("requiresLinearHistory").asBoolean())) {
            found.add(new BranchRule(Subject.HISTORY,
                    "the rules for " + branch + " forbid both forced pushes and merge commits"));
        }
        return found;
    }

    /** For the base of a pull request. Such a rule does not stop a push to another branch, but the merge. */
    Optional<String> whyUnsignedCommitsAreNotMerged() {
        boolean demanded = ofRulesets(branch).stream()
                .anyMatch(rule -> text(rule, "/type").equals("required_signatures"))
                || hasOlderRule(branchJson()) && olderRule().path("requiresSignatures").asBoolean();
        return Optional.of(signature("a rule ").description()).filter(_ -> demanded);
    }

    private Optional<BranchRule> translated(JsonNode rule, String name, boolean exists) {
        var type = text(rule, "/type");
        boolean gatesCreation = type.equals("creation") || Set.of("required_status_checks", "workflows").contains(type)
                && !rule.at("/parameters/do_not_enforce_on_create").asBoolean();
        if (exists ? GATES.contains(type) : gatesCreation) {
            return Optional.of(new BranchRule(Subject.PUSH, name + "forbids "
                    + (exists ? "pushing directly to " : "creating ") + branch + " with its rule " + type));
        }
        return Optional.ofNullable(switch (type) {
            case "required_signatures" -> signature(name);
            case "branch_name_pattern" ->
                exists ? null : pattern(Subject.BRANCH_NAME, name + "demands that the name of a branch", rule);
            case "commit_author_email_pattern", "committer_email_pattern" ->
                pattern(Subject.AUTHOR_ADDRESS, name + "demands that the address in a commit", rule);
            case "commit_message_pattern" ->
                pattern(Subject.MESSAGE, name + "demands that the message of a commit", rule);
            default -> null;
        });
    }

    private BranchRule signature(String name) {
        return new BranchRule(Subject.SIGNATURE, name + "demands signed commits on " + branch);
    }

    private BranchRule pattern(Subject subject, String demand, JsonNode rule) {
        var pattern = text(rule, "/parameters/pattern");
        boolean negated = rule.at("/parameters/negate").asBoolean();
        var expressionAndVerb = switch (text(rule, "/parameters/operator")) {
            case "starts_with" -> List.of("^" + Pattern.quote(pattern), "begin with");
            case "ends_with" -> List.of(Pattern.quote(pattern) + "$", "end with");
            case "contains" -> List.of(Pattern.quote(pattern), "contain");
            default -> List.of(pattern, "match");
        };
        return new BranchRule(subject, expressionAndVerb.getFirst(), negated,
                demand + (negated ? " not " : " ") + expressionAndVerb.getLast() + " '" + quote(pattern) + "'");
    }

    /** A missing node if there is no such branch. */
    private JsonNode branchJson() {
        var reply = repository.read("/branches/" + RestApi.encode(branch));
        return reply.status() == 404 ? MissingNode.getInstance() : repository.json(reply);
    }

    private static boolean hasOlderRule(JsonNode branchJson) {
        return branchJson.path("protected").asBoolean() && branchJson.at("/protection/enabled").asBoolean(true);
    }

    /** A missing or null node if the server does not show it. */
    private JsonNode olderRule() {
        return RestForge.unlessRefused(() -> forge.query(repository, OLDER_RULE, Map.of("ref", "refs/heads/" + branch)))
                .at("/repository/ref/refUpdateRule");
    }

    private List<JsonNode> ofRulesets(String name) {
        var path = "/rules/branches/" + RestApi.encode(name) + "?per_page=100";
        return repository.mayRead(path) ? repository.list(path) : List.of();
    }

    private static long rulesetId(JsonNode rule) {
        return rule.path("ruleset_id").asLong();
    }

    private String quote(String text) {
        return repository.client().quote(text);
    }
}
