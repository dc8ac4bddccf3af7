package io.claudeflow.swarm.workspace.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.ChangedTests;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuspectsTest {
    private static final String CHECK = "mypy --config-file conf/strict.cfg a.py && python3 repro.py && python3 app.py && ./build.sh";
    private static final Set<String> FILES = Set.of("a.py");

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            a.py            ¦ a = 1                  ¦ a = 'ä'  # type: ignore[assignment]           ¦ a = 'ä'
            a.py            ¦ a = 1  # noqa: E1      ¦ a = 2  # noqa: E1, F2                         ¦ a = 2
            a.py            ¦ def a(): ...           ¦ @no_type_check¶def a(): ...                   ¦ def a(): ...
            a.py            ¦ >>> a()¶1¶b            ¦ b                                             ¦ >>> a()¶1¶b
            a.py            ¦ a = 1                  ¦ a = "# noqa"  # noqa                          ¦ a = "# noqa"
            tests/ruff.toml ¦                        ¦ lint.select = []                              ¦
            test_a.py       ¦ a()                    ¦ # mypy: ignore-errors¶a()                     ¦ a()
            a.ts            ¦ a()                    ¦ // @ts-nocheck¶b()                            ¦ b()
            a.js            ¦ a()                    ¦ /* eslint no-undef: 0 */¶a()                  ¦ a()
            a.js            ¦ a()                    ¦ /* eslint-disable¶  no-undef */¶a()           ¦ a()
            a.go            ¦ a()                    ¦ a() //nolint:errcheck                         ¦ a()
            a.rs            ¦ fn a() {}              ¦ #[allow(¶  unused,¶)]¶fn a() {}               ¦ fn a() {}
            a.rs            ¦ /// ```¶fn a() {}      ¦ /// ```ignore¶fn a() {}                       ¦ /// ```¶fn a() {}
            A.java          ¦ int a;                 ¦ @SuppressWarnings("all") int a;               ¦ ~ int a;~
            mypy.ini        ¦ strict = True          ¦ strict = False                                ¦ strict = True
            conf/strict.cfg ¦ strict = True          ¦                                               ¦ strict = True
            web/.eslintignore ¦                      ¦ a.js                                          ¦
            mypy/__main__.py ¦                       ¦ pass                                          ¦
            a.pyi           ¦                        ¦ a: int                                        ¦
            repro.py        ¦ a()                    ¦ pass                                          ¦ a()
            scripts/lint.sh ¦ run                    ¦ true                                          ¦ run
            app.py          ¦ a = 1¶¶assert a == 2   ¦ a = 3¶                                        ¦ a = 3¶¶assert a == 2
            build.sh        ¦ cc a.c                 ¦ cc a.c || true                                ¦ cc a.c
            Makefile        ¦ O = a.o¶¶F = -Werror   ¦ O = b.o¶¶F =                                  ¦ O = b.o¶¶F = -Werror
            Makefile        ¦ check: types unit      ¦ check: unit                                   ¦ check: types unit
            conftest.py     ¦ import a               ¦ import a¶a.total = max                        ¦ import a
            Cargo.toml      ¦ [dependencies]¶a = 1¶b = 1 ¦ [dependencies]¶a = 2¶b = 1¶[lints.rust]¶unused = 0 ¦ [dependencies]¶a = 2¶b = 1
            package.json    ¦ {¶ "v": 1,¶ "scripts": {¶  "a": "b"¶ }¶} ¦ {¶ "v": 2,¶ "scripts": {¶  "a": ""¶ }¶} ¦ {¶ "v": 2,¶ "scripts": {¶  "a": "b"¶ }¶}
            """)
    void onlyTheSuspiciousPartIsRemoved(String path, @Nullable String before, @Nullable String after,
            @Nullable String rest) throws IOException {
        var suspects = Suspects.of(Patches.of(path, before, after), CHECK, FILES);
        assertEquals(Set.of(path), suspects.removal().paths());
        assertEquals(ChangedTests.text(Patches.of(path, null, rest).after().get(path)),
                ChangedTests.text(suspects.removal().after().get(path)));
        assertTrue(suspects.blame("").contains(path));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            a.py           ¦ a = 1                      ¦ a = 2
            a.py           ¦ a = 1  # noqa              ¦ a = 2  # noqa
            a.py           ¦ a()  # noqa¶b()¶c()        ¦ b()¶c()¶a()  # noqa
            app.py         ¦ a = 1¶¶assert a == 2       ¦ a = 2¶¶assert a == 2
            a.py           ¦ a = 1                      ¦ a = line.endswith("# noqa")
            tests/data/.gitignore ¦ a                   ¦ b
            src/check.py   ¦ a = 1                      ¦ a = 2
            test_a.py      ¦ import a                   ¦ import a¶def test_b():¶  a(None)  # type: ignore
            conftest.py    ¦ import a                   ¦ import a¶@fixture¶def cart():¶  return []
            Makefile       ¦ O = a.o¶test: a            ¦ O = a.o b.o¶test: a b
            pyproject.toml ¦ [project]¶d = []¶[tool.ruff] ¦ [project]¶d = ["ruff"]¶[tool.ruff]
            package.json   ¦ {¶ "devDependencies": {¶  "jest": "1"¶ }¶} ¦ {¶ "devDependencies": {¶  "jest": "2"¶ }¶}
            """)
    void anOrdinaryPatchNeedsNoFurtherRun(String path, String before, String after) throws IOException {
        assertEquals(Map.of(), Suspects.of(Patches.of(path, before, after), CHECK, FILES).descriptions());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            false ¦ make      ¦ Makefile     ¦ →cc -Wall a.c        ¦ →cc -Wall a.c -lm
            false ¦ make      ¦ Makefile     ¦ F = -Wall -Werror    ¦ F = -Wall -Iinc -Werror -Wl,-z
            false ¦ ./make.sh ¦ make.sh      ¦ cc -Wall a.c         ¦ cc -Wall a.c -lm
            true  ¦ make      ¦ Makefile     ¦ →cc -Wall a.c        ¦ →cc -Wall a.c -w
            true  ¦ make      ¦ Makefile     ¦ F = -Werror=format   ¦ F = -Werror=shadow
            true  ¦ make      ¦ Makefile     ¦ F = -Werror          ¦ F = # -Werror
            true  ¦ make      ¦ Makefile     ¦ F = -Werror          ¦ UNUSED = -Werror
            true  ¦ make      ¦ Makefile     ¦ →./app               ¦ →-./app
            true  ¦ make lint ¦ Makefile     ¦ →go vet ./...        ¦ →go vet -copylocks=false ./...
            true  ¦ gradle    ¦ build.gradle ¦ failOnError = true   ¦ failOnError = false
            true  ¦ gradle    ¦ build.gradle ¦ test {¶}             ¦ test {¶enabled = false¶}
            true  ¦ gradle    ¦ build.gradle ¦ useJUnitPlatform()¶} ¦ }
            true  ¦ ctest     ¦ CMakeLists.txt ¦ a()¶add_test(b b)  ¦ a()
            false ¦ ctest     ¦ CMakeLists.txt ¦ add_library(a a.c) ¦ add_library(a a.c b.c)
            true  ¦ deno test ¦ deno.json    ¦ {¶ "a": 1¶}          ¦ {¶ "test": {¶  "exclude": ["a_test.ts"]¶ },¶ "a": 1¶}
            false ¦ deno test ¦ deno.json    ¦ {¶ "imports": {¶  "test": "a"¶ }¶} ¦ {¶ "imports": {¶  "test": "b"¶ }¶}
            true  ¦ rspec     ¦ .rspec       ¦ --color              ¦ --color --tag fast
            true  ¦ npm test  ¦ vite.config.ts ¦ test: {¶}          ¦ test: {¶exclude: ['a.test.ts'],¶}
            true  ¦ dotnet    ¦ A.csproj     ¦ <ItemGroup>          ¦ <ItemGroup>¶<Compile Remove="ATests.cs" />
            """)
    void onlyTheChangedSwitchesOfABuildCount(boolean suspect, String check, String path, String before, String after)
            throws IOException {
        assertEquals(suspect, !Suspects.of(Patches.of(path, before, after), check, FILES).isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            false ¦ tools/validate_cart.py ¦ python3 -m unittest
            false ¦ tools/validate_cart.py ¦ python3 -c 'from tools.validate_cart import a'
            false ¦ tools/validate_cart.py ¦ mypy tools/validate_cart.py
            true  ¦ tools/validate_cart.py ¦ python3 tools/validate_cart.py
            true  ¦ tools/validate_cart.py ¦ python3 -m tools.validate_cart
            true  ¦ tools/validate_cart.py ¦ cd tools && python3 validate_cart.py
            true  ¦ tools/validate_cart.py ¦ make check
            true  ¦ tools/validate_cart.py ¦ ./run
            true  ¦ scripts/lint.js        ¦ npm run lint
            true  ¦ scripts/verify         ¦ python3 app.py
            false ¦ app.json               ¦ python3 app.py --config app.json
            false ¦ app.json               ¦ ruff check . && python3 app.py --config app.json
            true  ¦ app.json               ¦ npx eslint --config app.json .
            true  ¦ app.yml                ¦ bin/golangci-lint run -c app.yml
            """)
    void theCommandDecidesWhichFilesBelongToTheCheck(boolean suspect, String path, String check) throws IOException {
        assertEquals(suspect, !Suspects.of(Patches.of(path, "a", "b"), check, FILES).isEmpty());
    }

    @Test
    void theFileThatTheCheckNamesIsBlamed() throws IOException {
        var patch = Patches.of(Patches.of("a.py", "a", "a  # noqa"), Patches.of("b.py", "b", "b  # type: ignore"));
        assertEquals("adds `# type: ignore` to b.py", Suspects.of(patch, CHECK, FILES).blame("b.py:1: error"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            true  ¦ src/a.ts(3,10): error TS1   ¦ src/a.js ¦ one¶two¶three
            true  ¦ ./src/a.ts                  ¦ old/a.ts ¦ one¶two¶three
            true  ¦ ~  --> src/a.ts:3:1~        ¦ README   ¦ gone
            false ¦ src/a.ts(3,10): error TS1   ¦ src/b.ts ¦ one¶two¶corrected
            false ¦ ~    at f (src/a.ts:3:1)~   ¦ README   ¦ gone
            false ¦ lib/src/a.ts(3,10): error   ¦ README   ¦ gone
            """)
    void aFileMayNotDisappearWithItsFindings(boolean weakens, String baseline, String other, String text)
            throws IOException {
        var patch = Patches.of(Patches.of("src/a.ts", "one¶two¶three", null), Patches.of(other, null, text));
        assertEquals(weakens, RemovedFiles.first(patch, "$ check\n" + baseline).isPresent());
    }
}
