package io.claudeflow.swarm.workspace.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables, ¶ is a line break, and § is the secret. */
class FileSecretsTest {
    private static final String SECRET = "dummy-Value-17";

    private static FileVersion file(String text) {
        return FileVersion.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String shown(String path, String text, String source) throws IOException {
        var files = Map.of(path, file(text), "main.py", file(source));
        return new FileSecrets().search(files).mask(files).on(text + source);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            .env                  | DEBUG=true¶export API_KEY=§ # for tests¶HOST=localhost
            deploy/prod.env       | DATABASE_URL="postgres://shop:§@db:5432/shop"
            .env.local            | SECRET_KEY_BASE='§'
            .env.example          | SMTP_PASSWORD=§
            .npmrc                | //registry.example/:_authToken=§
            .pypirc               | [pypi]¶username = __token__¶password = §
            .netrc                | machine example.org login ada password §
            .git-credentials      | https://ada:§@example.org
            .pgpass               | db:5432:shop:ada:§
            .aws/credentials      | [default]¶aws_secret_access_key = §
            .docker/config.json   | {"auths":{"example.org":{"auth":"§"}}}
            deploy_key            | -----BEGIN OPENSSH PRIVATE KEY-----¶§¶§¶-----END OPENSSH PRIVATE KEY-----
            shop-1234.json        | {"private_key": "-----BEGIN PRIVATE KEY-----\\n§\\n-----END PRIVATE KEY-----\\n"}
            config/master.key     | §¶
            terraform.tfvars      | db_password = "§"
            compose.yaml          | environment:¶  - POSTGRES_PASSWORD=§¶  - PORT=5432
            k8s/app.yaml          | - name: API_TOKEN¶  value: §
            application.properties | spring.datasource.password=§
            appsettings.json      | {"Default": "Server=db;User Id=sa;Password=§;"}
            settings.xml          | <server><username>ada</username><password>§</password></server>
            shop/settings.py      | SECRET_KEY = "§"
            wp-config.php         | define( 'DB_PASSWORD', '§' );
            .env                  | DBPASS=§¶DB_HOST=db
            .env                  | GITHUB_PAT=§
            db.ini                | [db]¶password = § ; the old one
            db.conf               | password=§ user=ada
            deploy.sh             | set -e¶PGPASSWORD=§ psql -h db
            .env                  | DB_DSN=shop:§@tcp(db:3306)/shop
            compose.yaml          | MYSQL_PASSWORD: ${PASSWORD:-§}
            compose.yaml          | command: redis-server --requirepass §
            config.yaml           | db:¶  password: >-¶    §¶  host: db
            config.yaml           | password: &shared §
            config.yaml           | api_keys:¶  - §
            config.toml           | password = '''¶§¶'''
            Info.plist            | <key>API_KEY</key>¶<string>§</string>
            redis.conf            | requirepass §
            Dockerfile            | ENV API_TOKEN §
            deploy.sh             | export API_TOKEN=§
            shop/settings/base.py | SECRET_KEY = os.getenv("SECRET_KEY", "§")
            config.py             | api_key: str = "§"
            config/database.php   | ['password' => '§']
            Makefile              | API_TOKEN ?= §¶all: build
            deploy.mk             | export DB_PASSWORD := §
            ansible/hosts         | web ansible_password=§ ansible_port=22
            group_vars/all        | db_password: §
            auth.json             | {"github-oauth": {"example.org": "§"}, "other": {"example.org": "readable"}}
            .yarnrc               | "//example.org/:_authToken" "§"
            app.properties        | db.password=\\¶    §¶db.host=db
            k8s/db.yaml           | data:¶  mode: readable¶---¶kind: Secret¶stringData:¶  # Ours¶  first: §¶type: Opaque
            k8s/db.yaml           | kind: Secret¶data: {first: §, second: "§"}¶metadata: {name: shop-database}
            k8s/db.yaml           | kind: Secret¶stringData: {¶  first: §,¶  second: §¶}
            k8s/db.json           | {¶  "kind": "Secret",¶  "data": {¶    "first": "§"¶  }¶}
            config.yaml           | weather_key: §
            sa.json               | {"password": "§"}
            credentials.csv       | User name,Password,Console sign-in URL¶ada,§,https://example.org/console
            Chrome Passwords.csv  | name;url;username;password;note¶;"a;b";ada;"§";¶shop;;bob;;none
            passwords.txt         | These are the passwords of the shop.¶admin §¶ada:§¶§
            """)
    void onlyTheSecretIsMasked(String path, String content) throws IOException {
        var text = content.replace('¶', '\n');

        assertEquals(text.replace("§", "***"), shown(path, text.replace("§", SECRET), ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            .env              | AUTH_ENABLED=true¶DB_HOST=localhost¶TOKEN_TTL=3600¶AUTH_URL=http://localhost:8080/auth¶DB_USERNAME=shopper
            .env              | DB_PASSWORD=postgres¶API_KEY=¶SECRET=${OTHER}¶SSH_KEY_PATH=~/.ssh/id¶MODEL=claude-haiku-5-5
            ci.yml            | id-token: write¶token: ${{ secrets.TOKEN }}¶auth: public.tsx¶key: linux-cache-v2¶password: ${DB_PASSWORD:-postgres}
            locales/de.json   | {"password": "Passwort"}
            settings.py       | PASSWORD = os.environ["PASSWORD"]¶token = request.token
            .env              | TOKEN_LIMIT=4096¶SECRET_MANAGER_REGION=eu-west-1¶GOOGLE_APPLICATION_CREDENTIALS=./ServiceAccount.json
            pyproject.toml    | google-auth = ">=2.0,<3"¶jsonwebtoken = "9.0.0-beta.1"
            config.yaml       | api_key: OPENAI_API_KEY¶password:¶  type: string¶auth:¶  - certificate
            settings.py       | PRIMARY_KEY = "customer_id"¶ACCESS_TOKEN = "access_token"
            deploy.sh         | SSH_KEY="$HOME/.ssh/id_rsa"¶TOKEN=$(cat token)¶API_KEY=${API_KEY:?missing}
            Makefile          | token: build-image¶TOKEN = $(shell cat token)¶API_KEY = $$OTHER_KEY
            de.json           | {"password": "Passwort", "db_password": "Kennwort der Datenbank"}
            values.yaml       | secret: my-tls-cert¶url: http://localhost:8080/users/ada@example.org¶from: ssh://example.org:shop/cart@v2
            form.yaml         | password: Mot de passe¶db_password: Enter it here¶forgot_password: send a new one
            k8s/db.yaml       | kind: Secret¶stringData:¶  url: "db://{{ .Values.host }}/shop"¶metadata:¶  name: shop-database
            values.yaml       | secretKey: postgres-password¶auth: OAuth2Password¶password: the one of the account¶cache_key: linux-x64
            deploy.sh         | TOKEN=$my_value¶PASSWORD="$answer"
            .env              | TOKEN=$my_value
            k8s/db.yaml       | kind: Secret¶---¶secretKeyRef:¶  name: shop¶  key: database
            cart.py           | password = "dummy-Value-17"
            """)
    void harmlessValuesAndCodeStay(String path, String content) throws IOException {
        var text = content.replace('¶', '\n');

        assertEquals(text, shown(path, text, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            .env           | DB_PASSWORD=§                             | dummy(17)
            config.yaml    | password: "§"¶host: db                    | correct horse battery
            config.yaml    | password: §                               | Correct Horse Battery
            config.yaml    | password: §                               | the quick brown fox
            config.yaml    | openai_key: §                             | dummy7
            app.properties | spring.datasource.password=§              | Correct Horse Battery
            compose.yaml   | DATABASE_URL: postgres://shop:§@db/shop   | k7/dummy+17
            """)
    void aSecretWithSpacesOrASlashIsMaskedWhole(String path, String content, String secret) throws IOException {
        var text = content.replace('¶', '\n');

        assertEquals(text.replace("§", "***"), shown(path, text.replace("§", secret), ""));
    }

    @Test
    void aSecretIsMaskedAsItsFileHasItAndAsAProgramReadsIt() throws IOException {
        assertEquals("password=***\\\n  ***\n***",
                shown("app.properties", "password=dummy-\\\n  Value-17\n", SECRET));
        assertEquals("kind: Secret\ndata:\n  first: ***\n***",
                shown("db.yaml", "kind: Secret\ndata:\n  first: ZHVtbXktVmFsdWUtMTc=\n", SECRET));
    }

    @Test
    void aPasswordThatIsShortOrAWordOfTheCodeIsMaskedOnlyInItsSetting() throws IOException {
        var code = "print('inventory', 1234)";

        assertEquals("***\n***\n" + code, shown(".env", "DB_PASSWORD=inventory\nADMIN_PASSWORD=1234\n", code));
    }

    @ParameterizedTest
    @ValueSource(strings = {"k7&dummy-17", "k7x2;dummy,17", "dummy horse battery", "[dummy-17", "{dummy-17"})
    void aPasswordWithPunctuationIsMaskedWhole(String password) throws IOException {
        assertEquals("PORT=80\r\nDB_PASSWORD=***\r\n",
                shown(".env", "PORT=80\r\nDB_PASSWORD=" + password + "\r\n", ""));
    }

    @Test
    void aSecretIsAlsoMaskedWhereATestRepeatsIt() throws IOException {
        assertEquals("API_KEY=***\nassert key == '***'",
                shown(".env", "API_KEY=" + SECRET + "\n", "assert key == '" + SECRET + "'"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .env    | DB_PASSWORD=dummy horse battery staple                          | ***
            .env    | URL=db://shop:dummy-horse-battery@db                            | URL=db***
            .env    | JWT=eyJkdW1teSI6MX0.eyJkdW1teSI6Mn0.ZHVtbXk                     | JWT=***
            key.pem | -----BEGIN PRIVATE KEY-----¶ZHVtbXkgZHVtbXk/ZHVtbXkgZHVtbXk¶-----END | -----BEGIN PRIVATE KEY--¶***¶-----END
            """)
    void aSecretThatIsCutOffIsMasked(String path, String content, String expected) throws IOException {
        var text = content.replace('¶', '\n');
        var mask = new FileSecrets().search(Map.of(path, file(text))).mask(Map.of());

        assertEquals(expected.replace('¶', '\n'), mask.on(text.replaceAll("(?m)^(.{24}).*", "$1")));
    }

    @Test
    void aWordWithWhichAPasswordBeginsStays() throws IOException {
        assertEquals("DB_PASSWORD=***\nDB_NAME=inventory\n",
                shown(".env", "DB_PASSWORD=inventory-2024\nDB_NAME=inventory\n", ""));
    }

    @Test
    void aLargeFileAndManySecretsAreSearchedWhole() throws IOException {
        var secrets = new FileSecrets().search(Map.of("credentials.csv", passwords(6_000), "big.yaml",
                file(" \n".repeat(2_200_000) + "password: " + SECRET)));

        assertEquals("*** ***", secrets.mask(Map.of()).on("dummy-5999 " + SECRET));
        assertEquals(Optional.empty(), secrets.gap());
    }

    @Test
    void aSearchThatIsIncompleteSaysSo() throws IOException {
        var huge = new FileVersion(FileVersion.Mode.PLAIN, 600 << 20, file("API_KEY=" + SECRET).content());
        var secrets = new FileSecrets().search(Map.of("data.json", huge, ".env", huge));

        assertEquals("***", secrets.mask(Map.of()).on(SECRET));
        assertTrue(secrets.gap().orElseThrow().contains("has not covered data.json;"));
        assertFalse(secrets.missesCredentials());
        assertTrue(new FileSecrets().search(Map.of("credentials.csv", passwords(50_001))).missesCredentials());
    }

    private static FileVersion passwords(int count) {
        return file(IntStream.range(0, count)
                .mapToObj(row -> "dummy-" + row)
                .collect(Collectors.joining("\n", "password\n", "\n")));
    }
}
