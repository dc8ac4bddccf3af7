package io.claudeflow.swarm.workspace.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.Changes;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DroppedCodeTest {
    private static final String PYTHON = "def f@(x):¶    return x + @¶¶";

    /** Repeats a text 19 times, with a number in the place of each at sign. */
    private static String many(String text) {
        return IntStream.rangeClosed(1, 19).mapToObj(n -> text.replace("@", "" + n)).collect(Collectors.joining());
    }

    private static Optional<String> dropped(Changes patch) throws IOException {
        return DroppedCode.in(patch, "Make the failing check pass");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            a.py   ¦ def f@(x):¶    return x + @¶¶      ¦ # ... (keep existing code)
            a.py   ¦ def f@(x):¶    return x + @¶¶      ¦ # Der Rest bleibt unverändert
            a.py   ¦ def f@(x):¶    return x + @¶¶      ¦ ...
            a.go   ¦ func f@() int {¶return @¶}¶¶       ¦ // 其余代码保持不变
            a.tsx  ¦ <Row id={@} />¶<Cell id={@} />¶    ¦ {/* other rows as before */}
            A.java ¦ int f@() {¶return @;¶}¶¶           ¦ /* other methods */
            a.sql  ¦ create table t@¶(c@ int);¶         ¦ -- remaining tables
            a.html ¦ <h1>@</h1>¶<p>@</p>¶               ¦ <!-- unchanged -->
            a.md   ¦ # Part @¶Text @.¶                  ¦ [rest of the file unchanged]
            a.json ¦ "a@": 1,¶"b@": 2,¶                 ¦ …
            a.json ¦ "a@": 1,¶"b@": 2,¶                 ¦ "...": "the rest is unchanged"
            a.md   ¦ # Part @¶Text @.¶                  ¦ *(Remaining sections unchanged.)*
            requirements.txt ¦ a@==1¶b@==2¶             ¦ # other packages
            """)
    void aCommentInThePlaceOfCodeIsFoundInAnyLanguageAndWording(String path, String code, String note)
            throws IOException {
        assertEquals(Optional.of("replaces 38 lines of " + path + " with `" + note + "`"),
                dropped(Patches.of(path, "top¶wrong¶kept¶¶" + many(code), "top¶right¶kept¶¶" + note + "¶")));
    }

    @Test
    void bodiesThatBecomeCommentsAreFound() throws IOException {
        assertEquals(Optional.of("replaces 19 lines of a.py with `pass  # as before`"),
                dropped(Patches.of("a.py", many(PYTHON), many("def f@(x):¶    pass  # as before¶¶"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            a.py ¦ def f@(x):¶    return x + @¶¶
            a.rs ¦ pub fn f@() -> u8 {¶@¶}¶
            a.c  ¦ static int *f@(void)¶{¶return @;¶}¶
            a.js ¦ export const f@ = (x) => x + @;¶
            a.js ¦ exports.f@ = function (x) {¶return @;¶};¶
            a.ts ¦ export const f@: Handler = async (x) => @;¶
            a.kt ¦ suspend fun String.f@() = @¶
            a.lua ¦ function M.f@(x)¶return @¶end¶
            a.py ¦ def f@(x):¶    return f@(x - 1)¶¶
            A.cs ¦ public int f@(int x) => x + @;¶
            A.cs ¦ public static List<int> f@ => [@];¶
            A.cs ¦ private async Task<int> f@(int x)¶    => await Get(@);¶
            a.sh ¦ f@() {¶echo @¶}¶
            """)
    void definitionsThatVanishWithoutACommentAreFound(String path, String code) throws IOException {
        assertEquals(Optional.of("removes `f1`, `f2`, `f3` and 16 more from " + path),
                dropped(Patches.of(path, "wrong¶" + many(code), "right¶")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            def f@(x):¶    pass¶¶
            def f@(x):¶    raise NotImplementedError¶¶
            def f@(x):¶    return None  # unchanged¶¶
            def f@(x):¶    # As before.¶    return None¶¶
            def f@(x): ...¶¶
            """)
    void bodiesThatBecomeStubsAreFound(String stub) throws IOException {
        var loss = dropped(Patches.of("a.py", many(PYTHON), many(stub))).orElse("");

        assertTrue(loss.startsWith("replaces "), loss);
    }

    @Test
    void routesThatVanishAreFoundUnlessTheyMoveOrTheTaskNamesThem() throws IOException {
        var route = "a¶app.get('/users', (request, response) => {¶  response.send(1);¶});¶";

        assertEquals(Optional.of("removes `/users` from a.js"), dropped(Patches.of("a.js", route, "b¶")));
        assertEquals(Optional.empty(), dropped(Patches.of("a.js", route, "a¶app.get('/users', list);¶")));
        assertEquals(Optional.empty(), DroppedCode.in(Patches.of("a.js", route, "a¶"), "Remove the list of users."));
    }

    @Test
    void aFileWithAHyphenThatTheTaskNamesMayBeDeleted() throws IOException {
        assertEquals(Optional.empty(),
                DroppedCode.in(Patches.of("old-api.py", many(PYTHON), null), "Delete old-api.py."));
    }

    @Test
    void aTruncatedFileWithoutDefinitionsIsFound() throws IOException {
        assertEquals(Optional.of("removes 38 of the 39 lines of a.yaml"),
                dropped(Patches.of("a.yaml", "a: 1¶" + many("b@:¶  c: @¶"), "a: 2¶")));
    }

    @Test
    void aDefinitionThatTheTaskNamesMayBeRemoved() throws IOException {
        var patch = Patches.of("a.py", "a = 1¶def legacy():¶    return 1¶", "a = 1¶");

        assertEquals(Optional.of("removes `legacy` from a.py"), dropped(patch));
        assertEquals(Optional.empty(), DroppedCode.in(patch, "Remove legacy()."));
    }

    @Test
    void codeThatMovesToAnotherFileIsNotDropped() throws IOException {
        var patch = Patches.of("a.py", "a = 1¶" + many(PYTHON), "a = 1¶# The functions are in b.py.¶");
        patch.add(Patches.of("b.py", null, "import os¶" + many(PYTHON)));

        assertEquals(Optional.empty(), dropped(patch));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            def old(x):¶    return x¶                      ¦ def new(x):¶    return x¶
            def one():¶    return 1¶def a():¶    return one()¶ ¦ def a():¶    return 1¶
            s = 0¶for x in xs:¶    s += x¶return s¶        ¦ # Builtins are faster.¶t = sum(xs)¶return t¶
            @overload¶def a(x: int):¶    ...¶              ¦ @overload¶def a(x: int): ...¶
            def a(x):¶    if x:¶        b()¶        c()¶        return 0¶ ¦ def a(x):¶    if x:¶        return None  # Not found.¶
            def a(¶    x: int,¶    y: int,¶) -> int: ...¶  ¦ def a(x: int) -> int: ...¶
            a()¶sleep(1)¶b()¶                              ¦ a()¶# No pause is needed.¶b()¶
            """)
    void refactoringsAndSmallFixesDropNothing(String before, String after) throws IOException {
        assertEquals(Optional.empty(), dropped(Patches.of("a.py", before, after)));
    }

    @Test
    void aNameWithHyphensCountsAsAWhole() throws IOException {
        var patch = Patches.of("a.clj", "(ns a)¶(defn check-sum [x]¶  x)¶(defn- check-sum? [x]¶  x)¶", "(ns a)¶");

        assertEquals(Optional.of("removes `check-sum`, `check-sum?` from a.clj"), dropped(patch));
        assertEquals(Optional.empty(), DroppedCode.in(patch, "Remove check-sum? and its sibling."));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            a.js ¦ function lost() {¶}¶ ¦ module.exports = { kept, lost };¶     ¦ module.exports = { kept };¶
            a.js ¦ function lost() {¶}¶ ¦ exports.lost = lost;¶                 ¦ ¶
            a.ts ¦ function lost() {¶}¶ ¦ export {¶  kept,¶  lost,¶};¶          ¦ export {¶  kept,¶};¶
            a.py ¦ def lost():¶  a()¶   ¦ __all__ = [¶  "kept",¶  "lost",¶]¶    ¦ __all__ = ["kept"]¶
            """)
    void aListOfExportsIsNoReasonToRemoveAFunction(String path, String code, String before, String after)
            throws IOException {
        assertEquals(Optional.of("removes `lost` from " + path), dropped(Patches.of(path, code + before, after)));
    }
}
