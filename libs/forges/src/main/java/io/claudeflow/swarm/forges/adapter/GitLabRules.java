package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.adapter.RestForge.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.forges.BranchRule;
import io.claudeflow.swarm.forges.BranchRule.Subject;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules for protected branches and the push rules of GitLab that concern one branch.
 *
 * @param name the path of the project
 */
record GitLabRules(RestApi server, RestApi project, String name, String branch) {
    private static final int ADMINISTRATOR = 60;
    private static final String PUSH_RULES = "query($path: ID!) { project(fullPath: $path) { pushRules { %s } } }";
    /** The fields get the names that they have in the REST API. Older servers have only this one. */
    private static final String SIGNATURE_FIELD = "reject_unsigned_commits: rejectUnsignedCommits";
    private static final String ALL_FIELDS = SIGNATURE_FIELD + """
             reject_non_dco_commits: rejectNonDcoCommits member_check: memberCheck
            commit_committer_check: commitCommitterCheck commit_committer_name_check: commitCommitterNameCheck
            commit_message_regex: commitMessageRegex commit_message_negative_regex: commitMessageNegativeRegex
            branch_name_regex: branchNameRegex author_email_regex: authorEmailRegex""";
    private static final String DEMANDS = "a push rule of the project demands ";

    /** A rule for all branches that lets developers push only keeps branches from being rewritten or deleted. */
    boolean isProtected() {
        var json = branchJson();
        if (!json.path("protected").asBoolean()) {
            return false;
        }
        var rules = protections();
        return rules.isEmpty() || !json.path("developers_can_push").asBoolean()
                || !rules.stream().allMatch(rule -> text(rule, "/name").matches("\\*+"));
    }

    List<BranchRule> rules() {
        var found = new ArrayList<BranchRule>();
        whyPushIsForbidden().ifPresent(reason -> found.add(new BranchRule(Subject.PUSH, reason)));
        var rule = pushRule();
        if (rule.path("reject_unsigned_commits").asBoolean()) {
            found.add(new BranchRule(Subject.SIGNATURE, DEMANDS + "signed commits"));
        }
        if (rule.path("reject_non_dco_commits").asBoolean()) {
            found.add(new BranchRule(Subject.MESSAGE, "Signed-off-by:.+<.+@.+>", false,
                    DEMANDS + "the line Signed-off-by, which the swarm does not write in a person's name"));
        }
        Stream.of(pattern(Subject.BRANCH_NAME, "the name of a branch", text(rule, "/branch_name_regex"), false),
                pattern(Subject.AUTHOR_ADDRESS, "the address in a commit", text(rule, "/author_email_regex"), false),
                pattern(Subject.MESSAGE, "the message of a commit", text(rule, "/commit_message_regex"), false),
                pattern(Subject.MESSAGE, "the message of a commit", text(rule, "/commit_message_negative_regex"), true))
                .forEach(present -> present.ifPresent(found::add));
        if (rule.path("member_check").asBoolean() || rule.path("commit_committer_check").asBoolean()) {
            // The addresses of other users are private, but nobody can have verified one in this domain.
            found.add(new BranchRule(Subject.AUTHOR_ADDRESS, "\\.invalid$", true,
                    DEMANDS + "that a commit have the verified address of a user"));
        }
        if (rule.path("commit_committer_check").asBoolean() && server.mayRead("/user/emails?per_page=100")) {
            found.add(ownAddress());
        }
        if (rule.path("commit_committer_name_check").asBoolean()) {
            var user = text(server.get("/user"), "/name");
            found.add(new BranchRule(Subject.AUTHOR_NAME,
                    "^" + Pattern.quote(Normalizer.normalize(user, Normalizer.Form.NFC)) + "$", false,
                    DEMANDS + "that a commit have the name of the token's user, which is '" + quote(user) + "'"));
        }
        return found;
    }

    private Optional<BranchRule> pattern(Subject subject, String what, String pattern, boolean negated) {
        return pattern.isBlank()
                ? Optional.empty()
                : Optional.of(new BranchRule(subject, (subject == Subject.MESSAGE ? "(?m)" : "") + pattern, negated,
                        DEMANDS + "that " + what + (negated ? " not" : "") + " match '" + quote(pattern) + "'"));
    }

    /** The private address for commits begins with the user's id. */
    private BranchRule ownAddress() {
        var user = server.get("/user");
        var addresses = Stream.concat(Stream.of(user), server.list("/user/emails?per_page=100").stream())
                .map(json -> Pattern.quote(text(json, "/email")))
                .collect(Collectors.joining("|"));
        return new BranchRule(Subject.AUTHOR_ADDRESS, "(?i)^(" + addresses + "|" + user.path("id").asLong() + "-.*)$",
                false, DEMANDS + "that a commit have a verified address of the token's user");
    }

    /** The REST API shows it only to maintainers, and GraphQL to every member. The free edition has none. */
    private JsonNode pushRule() {
        var reply = project.read("/push_rule");
        if (reply.status() != 403) {
            return reply.json();
        }
        var url = server.root().replaceFirst("/v4$", "/graphql");
        return Stream.of(ALL_FIELDS, SIGNATURE_FIELD)
                .map(fields -> RestForge
                        .unlessRefused(() -> server.query(url, PUSH_RULES.formatted(fields), Map.of("path", name))))
                .filter(data -> !data.isMissingNode())
                .findFirst()
                .orElse(MissingNode.getInstance())
                .at("/project/pushRules");
    }

    /** For a branch that exists, the server knows the answer. Otherwise the most permissive of the matching rules holds. */
    private Optional<String> whyPushIsForbidden() {
        var rules = protections();
        var json = branchJson();
        boolean forbidden = json.has("can_push")
                ? !json.path("can_push").asBoolean()
                : !rules.isEmpty() && project.getIfPresent("/members/all/" + text(server.get("/user"), "/id"))
                        .filter(member -> rules.stream()
                                .flatMap(rule -> rule.path("push_access_levels").valueStream())
                                .noneMatch(grant -> mayAdmit(grant, member)))
                        .isPresent();
        var rule = rules.isEmpty()
                ? "a rule for protected branches"
                : "the rule for the protected branches '" + quote(text(rules.getFirst(), "/name")) + "'";
        return Optional.of(rule + " does not let the token's user push to " + branch).filter(_ -> forbidden);
    }

    /** Older servers show the rules only to maintainers. */
    private List<JsonNode> protections() {
        var path = "/protected_branches?per_page=100";
        return project.mayRead(path)
                ? project.list(path).stream().filter(rule -> matches(text(rule, "/name"))).toList()
                : List.of();
    }

    /** A star stands for any text, including slashes. */
    private boolean matches(String pattern) {
        return branch
                .matches(Stream.of(pattern.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }

    /** A member's role does not show their groups, or whether they are an administrator. The level 0 admits nobody. */
    private static boolean mayAdmit(JsonNode grant, JsonNode member) {
        int level = grant.path("access_level").asInt();
        if (grant.hasNonNull("user_id")) {
            return text(grant, "/user_id").equals(text(member, "/id"));
        }
        return grant.hasNonNull("group_id") || level == ADMINISTRATOR
                || level > 0 && level <= member.path("access_level").asInt();
    }

    private JsonNode branchJson() {
        return project.getIfPresent("/repository/branches/" + RestApi.encode(branch)).orElse(MissingNode.getInstance());
    }

    private String quote(String text) {
        return server.client().quote(text);
    }
}
