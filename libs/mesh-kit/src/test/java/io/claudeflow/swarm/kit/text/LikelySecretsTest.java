package io.claudeflow.swarm.kit.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LikelySecretsTest {
    private final LikelySecrets secrets = new LikelySecrets("the-own-one");

    /** The secret is between « and ». A ~ keeps scanners from taking these examples for real keys. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            npm error 401 «gh~p_aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa» is revoked
            using «gl~pat-aaaaaaaaaaaaaaaaaaaa»
            key «AK~IAIOSFODNN7EXAMPLE», region eu
            «s~k-ant-api03-aaaaaaaaaaaaaaaa»
            «ey~JhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.aaaa»
            cannot reach postgres://shop:«p@ss»@db:5432/shop
            cloning https://«aaaaaaaaaaaaaaaa»@example.com/a
            > Authorization: Basic «YTpi»
            curl -H "Authorization: Bearer «abcdefgh»" x
            DB_PASSWORD=«hunter» npm test
            + export SECRET_KEY_BASE='«two words»'
            env: STRIPE_KEY: «a&b,c;d»
            {"client_secret": "«open sesame»", "id": 1}
            {\\"apiKey\\":\\"«abcd1234\\»"}
            password: «swordfish»
            aws_secret_access_key = «wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY»
            //registry.example.com/:_authToken=«abcd»
            GET https://example.com/a?sv=1&sig=«abc%3D» failed
            deploy --token «abcd-1234» --force
            curl -u ada:«lovelace» x
            docker login -u ada -p «lovelace» example.com
            got «3f786850e387550fdab836ed7e6dc881de23001b» from the vault
            POST «/services/T01/B02/q7Zk2LmX9pRt4VbN8cYw3HdS» failed
            -----BEGIN RSA PRIV~ATE KEY-----«<N>MIIE<N>abc=<N>»-----END RSA PRIVATE KEY-----
            -----BEGIN RSA PRIV~ATE KEY-----«<N>web-1 Proc-Type: 4,ENCRYPTED<N>web-1 MIIE<N>web-1 »-----END RSA PRIVATE KEY-----
            -----BEGIN OPENSSH PRIV~ATE KEY-----«<N>b3BlbnNzaC1rZXktdjEAAAAA<N>AAAAAAAAAAAAAAAAAAAA»<N>The rest is cut.
            Server=db;User Id=sa;Pwd=«lovelace»
            <password>«lovelace»</password>
            - name: DB_PASSWORD<N>  value: «lovelace»
            {"name":"API_KEY","value":"«lovelace»"}
            {"auths":{"r":{"auth":"«YTpi»"}}}
            machine example.com login ada password «lovelace»
            redis-cli -h db -a «lovelace» ping
            keytool -storepass «lovelace» -list
            openssl pkcs12 -passin pass:«lovelace»
            CREATE USER ada WITH PASSWORD '«lovelace»';
            aws configure set aws_secret_access_key «lovelace»
            `+ echo «lovelace» | docker login -u ada --password-stdin`
            signingKey=«lovelace»
            > Cookie: «theme=dark; session=lovelace»
            GET /map?key=«lovelace»
            the commit was pushed with «q7Zk2LmX9pRt4VbN8cYw3HdS»
            """)
    void aSecretIsMasked(String line) {
        var text = line.replace("~", "").replace("<N>", "\n");
        assertEquals(text.replaceAll("(?s)«.*»", "***"), secrets.on(text.replaceAll("[«»]", "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"KeyError: 'price'", "SyntaxError: Unexpected token: punc", "auth/token.py:12: error: no",
        "FAILED tests/test_token.py::test_password_reset - assert token == 'abcd'", "    token = read_token(user)",
        "    password = os.environ[\"PASSWORD\"]", "Invalid password: must have 8 characters",
        "missing secret: DATABASE_URL", "GITHUB_TOKEN: ***", "TOKEN=${{ secrets.TOKEN }}", "PWD=/home/runner/work",
        "the option --token is required", "docker run -u 1000:1000 shop", "ssh://git@example.com/shop",
        "at com.acme.Utf8ParserTest.testParsesUtf8Header2ValuesInAList(Utf8ParserTest.java:12)",
        "/home/runner/work/_temp/0b1c2d3e-4f5a-6b7c-8d9e-0f1a2b3c4d5e.sh: line 1: npm_config_user_agent",
        "src/main/java/com/acme/S3Client2Test.java", "target/x86_64-unknown-linux-gnu/release",
        "checksum mismatch: got 3f786850e387550fdab836ed7e6dc881de23001b", "wanted sha512-q7Zk2LmX9pRt4VbN8cYw3HdS==",
        "Expected sha256 3f786850e387550fdab836ed7e6dc881de23001b\n  Got 4f786850e387550fdab836ed7e6dc881de23001b",
        "go.sum: h1:q7Zk2LmX9pRt4VbN8cYw3HdSq7Zk2LmX9pRt4VbN8cY=",
        "Unable to resolve actions/checkout@3f786850e387550fdab836ed7e6dc881de23001b",
        "fatal: reference is not a tree: 3f786850e387550fdab836ed7e6dc881de23001b",
        "commit_sha: 3f786850e387550fdab836ed7e6dc881de23001b", "> Task :credentials:projectHealth FAILED",
        "test_reset_password: FAILED", "src/auth/token:12:3", "Type '{ token: number; }' is wrong",
        "login(password=password, api_key=settings.api_key)", "peer jsonwebtoken: ^9.0.0"})
    void theCauseOfAFailureStays(String line) {
        assertEquals(line, secrets.on(line));
    }

    @Test
    void nearlyAllRandomKeysAreMaskedWithoutAName() {
        var random = new Random(1);
        long missed = IntStream.range(0, 1_000).filter(number -> {
            var bytes = new byte[number % 2 == 0 ? 30 : 20];
            random.nextBytes(bytes);
            var key = number % 2 == 0 ? Base64.getEncoder().encodeToString(bytes) : HexFormat.of().formatHex(bytes);
            return secrets.on(key).equals(key);
        }).count();
        assertTrue(missed < 20, missed + " of 1,000");
    }

    @Test
    void aValueThatWasFoundOnceIsMaskedElsewhereUnlessItIsAPlainWord() {
        assertEquals("A_TOKEN=*** DB_PASSWORD=***", secrets.on("A_TOKEN=hunter2-x DB_PASSWORD=postgres"));
        assertEquals("postgres refuses *** and ***", secrets.mask().on("postgres refuses hunter2-x and the-own-one"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "A_", "token", "token=\"", "://", "login ", "BEGIN PRIVATE KEY-----", "set ", "echo ",
        "eyJaaaaaaaa-", " "})
    void aHugeLineOfOneKindIsRead(String part) {
        assertTrue(secrets.on(part.repeat(200_000 / part.length()) + "\nthe end").endsWith("\nthe end"));
    }
}
