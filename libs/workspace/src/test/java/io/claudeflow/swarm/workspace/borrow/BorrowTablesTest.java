package io.claudeflow.swarm.workspace.borrow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.secret.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BorrowTablesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UV_PYTHON_DOWNLOADS     | never                                         | true
            NEXT_TELEMETRY_DISABLED | 1                                             | true
            GOPROXY                 | https://mirror.test/go,direct                 | true
            PYTHONPATH              | src:/shop/lib                                 | true
            CC                      | /usr/bin/clang                                | true
            GOOGLE_API_KEY          | abc                                           | false
            GOPROXY                 | https://me:word@mirror.test                   | false
            PIP_INDEX_URL           | https://mirror.test/a1b2c3d4e5f6a7b8c9/simple | false
            PIP_INDEX_URL           | https://mirror.test/WordOfMine/simple         | false
            UV_PUBLISH_TOKEN        | word                                          | false
            CARGO_REGISTRY_TOKEN    | test                                          | false
            npm_config__auth        | d29yZA==                                      | false
            CARGO_TARGET_DIR        | /shop/target                                  | false
            NODE_OPTIONS            | --require /home/me/hook.js                    | false
            DATABASE_URL            | db://host                                     | false
            """)
    void theSettingsOfToolsPassUnlessTheyHaveCredentialsOrPrivatePaths(String name, String value, boolean passes) {
        assertEquals(passes, ToolSettings.passes(name, value, path -> path.startsWith("/shop")));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            node_modules/a,          node_modules,       DEPENDENCIES
            .yarn/unplugged/a,       .yarn/unplugged,    DEPENDENCIES
            any/pyvenv.cfg,          any,                VIRTUAL_ENVIRONMENT
            any/CMakeCache.txt,      any,                BUILD_OUTPUT
            .next/a,                 .next,              BUILD_OUTPUT
            .pnp.cjs,                .pnp.cjs,           COPY
            shop_pb2.py,             shop_pb2.py,        COPY
            data/a,                  data,
            local_settings.py,       local_settings.py,
            config.h,                config.h,
            .env.generated.local,    .env.generated.local,
            .mypy_cache/CACHEDIR.TAG, .mypy_cache,
            """)
    void onlyWhatToolsWriteIsBorrowed(String file, String ignored, Borrowed.Kind kind, @TempDir Path folder)
            throws IOException {
        var project = folder.toRealPath();
        Files.createDirectories(project.resolve(file).getParent());
        Files.createFile(project.resolve(file));
        assertEquals(Optional.ofNullable(kind), ProjectFolders.kind(project.resolve(ignored)));
    }

    @Test
    void theSecretsOfASettingsFileAreMaskedAndItsOtherValuesAreNot() {
        var secrets = new TreeMap<String, String>();
        Secrets.assignments("""
                \uFEFFAPI_KEY=first # a comment\r
                export DB="db://shop:second@host"
                PORT=8080
                USE_AUTH=true
                //mirror.test/:_authToken=third
                """).forEach((name, value) -> {
            if (Secrets.mayBeSecret(name, value)) {
                Secrets.add(secrets, name, value);
            }
        });
        assertEquals(Set.of("first", "db://shop:second@host", "second", "third"), Set.copyOf(secrets.values()));
        assertEquals(Map.of("A", "1\n2"), Secrets.assignments("A='1\n2'"));
    }
}
