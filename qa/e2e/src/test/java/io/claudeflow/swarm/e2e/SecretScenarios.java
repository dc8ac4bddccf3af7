package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What docs/reference/secrets.md says about the secrets in a user's files. Every dummy value begins with {@code dummy7}. */
abstract class SecretScenarios {
    private static final Pattern DUMMY = Pattern.compile("dummy7[\\w-]*");
    private static final String FUNCTIONS = """
            # secrets NAME writes twelve kinds of files with secrets into a folder.
            secrets() (
              mkdir -p $1/.aws; cd $1; v=dummy7-$1
              printf 'API_KEY=%s\\nDEBUG=true\\nHOST=localhost\\n' $v-env > .env
              echo "DATABASE_URL=postgres://shop:$v-url@localhost/shop" > prod.env
              echo "//registry.example/:_authToken=$v-npm" > .npmrc
              printf '[pypi]\\npassword = %s\\n' $v-pypi > .pypirc
              echo "machine example.org login ada password $v-netrc" > .netrc
              echo "https://ada:$v-git@example.org" > .git-credentials
              printf '[default]\\naws_secret_access_key = %s\\n' $v-aws > .aws/credentials
              printf -- '-----BEGIN %s-----\\n%s\\n-----END %s-----\\n' 'PRIVATE KEY' $v-ssh 'PRIVATE KEY' > id_rsa
              echo '{"client_secret": "'$v-json'"}' > service-account.json
              echo 'db_password = "'$v-tf'"' > terraform.tfvars
              echo "spring.datasource.password=$v-spring" > application.properties
              printf 'environment:\\n  POSTGRES_PASSWORD: %s\\n' $v-compose > compose.yaml
            )
            """;
    private static final String READ_ALL = "cat tracked/.env untracked/*; grep -r . --exclude-dir=.git .; git log -p";

    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Terminal terminal;
    private int earlierRequests;

    SecretScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
        terminal = files.terminal.with(FUNCTIONS);
    }

    /** Only a local swarm borrows the history. */
    abstract boolean isLocal();

    @BeforeEach
    void writeProject() {
        earlierRequests = provider.served.size();
        terminal.ok("secrets old; commit; rm -r old; secrets tracked; echo wrong > f; commit; secrets untracked");
    }

    /** Asserts that the provider has got these texts, and no secret. */
    private void assertRequestsHaveOnly(String... texts) {
        var requests = provider.served.stream()
                .skip(earlierRequests)
                .map(turn -> turn.request().toString())
                .toList()
                .toString();
        assertEquals(List.of(), DUMMY.matcher(requests).results().map(MatchResult::group).distinct().toList());
        for (var text : texts) {
            assertTrue(requests.contains(text), () -> "no request has " + text + ": " + requests);
        }
    }

    @Test
    void noSecretReachesTheProviderAndThePatchKeepsThemAll() {
        // The model rewrites the .env as it has seen it. Its first patch fails, so it also gets the output of the check.
        files.replies(shell("cat tracked/.env untracked/*"), shell("grep -r . --exclude-dir=.git ."),
                shell("git log -p"),
                shell("printf 'API_KEY=***\\nDEBUG=false\\nHOST=localhost\\n' > tracked/.env"), "SAY Done.");
        var exploring = provider.model;
        provider.model = turn -> turn.request().toString().contains("the check has read") && turn.outputs().size() == 4
                && turn.request().toString().contains("Done.") ? shell("echo right > f") : exploring.apply(turn);
        terminal.ok(
                "echo '. tracked/.env; echo the check has read $API_KEY; [ ${#API_KEY} = 18 ] && grep -q right f' > test.sh");

        terminal.ok("swarm fix 'bash test.sh' --candidates 1 --apply").says("left out: ", "untracked/.env");

        assertRequestsHaveOnly("tracked/.npmrc://registry.example/:_authToken=***", "tracked/.env:DEBUG=true",
                "shop:***@localhost/shop", "the check has read ***", "Review the patch below.",
                " API_KEY=***\\n-DEBUG=true",
                isLocal() ? "+++ b/old/.netrc" : "+++ b/tracked/.netrc");
        assertEquals("API_KEY=dummy7-tracked-env\nDEBUG=false\nHOST=localhost\n", terminal.file("tracked/.env"));
    }

    @Tag("thorough")
    @Test
    void theSameHoldsForARepository() throws IOException {
        terminal.ok("git clone -q --bare . served/secrets.git");
        files.replies(shell(READ_ALL), "SAY Done.");
        try (var server = new GitServer(files.address, files.folder().resolve("served"))) {
            terminal.ok(
                    "TOKEN=%s swarm task submit --wait --tool shell --prompt Go. --token-env TOKEN --repo %s/secrets.git"
                            .formatted(GitServer.TOKEN, server.url()));
        }

        assertRequestsHaveOnly("tracked/.pypirc:password = ***");
    }

    @Tag("thorough")
    @Test
    void aGitTokenIsStoredOnlyIfItIsNeededAndGoesWithItsLastTask() throws IOException {
        terminal.ok("git clone -q --bare . served/private.git; git clone -q --bare . served/public/open.git");
        try (var server = new GitServer(files.address, files.folder().resolve("served"))) {
            var user = terminal.with("export GITLAB_HOST=" + server.url() + " GITLAB_TOKEN=" + GitServer.TOKEN);
            var submit = "swarm task submit --wait --repo $GITLAB_HOST/%s.git --name %s -- cat f";

            user.ok(submit.formatted("public/open", "token-unneeded")).says("wrong").doesNotSay("Secret");
            var secret = user.ok(submit.formatted("private", "token-first"))
                    .content()
                    .replaceFirst("(?s).*is in the Secret (\\S+)\\. .*", "$1");
            user.ok(submit.formatted("private", "token-second")).says(secret);
            terminal.ok("swarm task submit --wait --from token-first --name token-copy");

            terminal.ok("k delete swarmtask token-first token-second; swarm task retry token-copy --all --wait")
                    .says("wrong");
            terminal.ok("k delete swarmtask token-copy; k wait --for=delete secret/" + secret);
        }
    }

    @Tag("thorough")
    @Test
    void theSameHoldsForAScriptThatCallsTheModelItself() {
        files.replies("SAY Done.");

        terminal.ok(
                """
                        swarm task submit --wait --input . - <<'END'
                        echo '{"model": "scripted", "messages": [{"role": "user", "content": "'$(cat tracked/.env tracked/.netrc)'"}]}' |
                          curl -sf -H "Authorization: Bearer $OPENAI_API_KEY" --json @- $OPENAI_BASE_URL/chat/completions
                        head -1 tracked/.env
                        END
                        """)
                .says("API_KEY=dummy7-tracked-env");

        assertRequestsHaveOnly("API_KEY=*** DEBUG=true");
    }

    @Tag("thorough")
    @Test
    void theSameHoldsForTheDocumentsOfATable() {
        files.replies("SAY {\"title\": null}");

        terminal.run("swarm extract untracked --fields title --yes")
                .says("files with credentials get no row: untracked/id_rsa, untracked/prod.env",
                        "compose.yaml has credentials");

        assertRequestsHaveOnly("POSTGRES_PASSWORD: ***");
    }

    @Tag("thorough")
    @Test
    void theSameHoldsForWhatIsBorrowed() {
        assumeTrue(isLocal());
        terminal.ok(
                """
                        mkdir -p app/dist; cd app; secrets data; printf 'data\\ndist\\n.env\\n' > .gitignore; echo {} > package.json; git add package.json
                        echo API_KEY=dummy7-hidden > .env; echo 'bundled("dummy7-hidden")' > dist/index.js
                        """);
        files.replies(shell("grep -r . --exclude-dir=.git .."), "SAY Done.");

        terminal.ok("cd app; fix borrowed-secrets --borrow-path data");

        assertRequestsHaveOnly("bundled(\\\"***", "data/compose.yaml:  POSTGRES_PASSWORD: ***",
                "tracked/.env:API_KEY=***");
    }
}
