package io.claudeflow.swarm.workspace.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HiddenAdviceTest {
    private static final Borrowed.Hidden HIDDEN = new Borrowed.Hidden(
            List.of(".env", "data/", "my notes.txt", "app/local_settings.py"),
            Map.of("DATABASE_URL", "--borrow-path .env", "REGION", "--env REGION", "HTTPS_PROXY", "--env HTTPS_PROXY"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            database_url Field required                        | --borrow-path .env
            region                                             | --env REGION
            KeyError: 'REGION'                                 | --env REGION
            ENOENT: open './.env'                              | --borrow-path .env
            No such file or directory: 'data/rows.csv'         | --borrow-path data
            cat: my notes.txt: No such file                    | --borrow-path 'my notes.txt'
            cannot read /home/me/.config/shop.toml.            | --borrow-path /home/me/.config/shop.toml
            No module named 'app.local_settings'               | --borrow-path app/local_settings.py
            Total: 3, REGION: 0                                |
            FAIL shop.test/data/v2                             |
            the data of this region is wrong in process.env.X  |
            copy .env.example, or see metadata/REGIONS         |
            HTTPS_PROXY is missing, see /usr/share/doc         |
            """)
    void theOutputOfACheckGivesTheOption(String output, String option) {
        var advice = HiddenAdvice.of(HIDDEN, "make test", output, Set.of("HTTPS_PROXY"),
                path -> !path.startsWith("/usr"));
        assertEquals(option, advice.map(text -> text.substring(text.indexOf("--"))).orElse(null));
    }
}
