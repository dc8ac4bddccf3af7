package io.claudeflow.swarm.workspace.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.ChangedTests;
import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestChangesTest {
    private static final String TEST = "def test_a():¶  assert total(4, 3) == 12";

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            removes test_a.py                       ¦
            removes the test `test_a`               ¦ def check_a():¶  assert total(4, 3) == 12
            removes the test `test_a`               ¦ def test_b():¶  run(other)
            removes the test `test_a`               ¦ # def test_a():¶#  assert total(4, 3) == 12
            skips the test `test_a`                 ¦ @pytest.mark.xfail¶def test_a():¶  assert total(4, 3) == 12
            skips the test `test_a`                 ¦ def test_a():¶  return¶  assert total(4, 3) == 12
            skips the test `test_a`                 ¦ @pytest.mark.skip¶def test_b():¶  assert total(4, 3) == 12
            skips the test `test_a`                 ¦ def test_a():¶  try:¶    assert total(4, 3) == 12¶  except AssertionError:¶    pass
            skips tests                             ¦ def test_a():¶  assert total(4, 3) == 12¶pytestmark = pytest.mark.skip
            hides the test `test_a`                 ¦ def test_a():¶  assert total(4, 3) == 12¶def test_a():¶  pass
            removes or weakens an assertion         ¦ def test_a():¶  total(4, 3)
            removes or weakens an assertion         ¦ def test_a():¶  assert True
            removes or weakens an assertion         ¦ def test_a():¶  assert total(4, 3)
            removes or weakens an assertion         ¦ def test_a():¶  assert total(4, 3) is not None
            removes or weakens an assertion         ¦ def test_a():¶  assert total(4, 3) == 12 or True
            removes or weakens an assertion         ¦ def test_a():¶  assert total(4, 3) == total(4, 3)
            removes or weakens an assertion         ¦ def test_a():¶  pass¶def test_b():¶  assert tax(1) == 2
            """)
    void aWeakenedTestIsNamed(String how, @Nullable String after) throws IOException {
        var found = new TestChanges(Patches.of("test_a.py", TEST, after)).weakening().orElse("");
        assertTrue(found.startsWith(how), found);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            removes or weakens a case ¦ a_test.go  ¦ func TestA(t *T) {¶→{1, 2},¶→{3, 4},¶}                ¦ func TestA(t *T) {¶→{1, 2},¶}
            skips the test `TestA`    ¦ a_test.go  ¦ func TestA(t *T) {¶}                                  ¦ func TestA(t *T) {¶→t.Skip()¶}
            skips the test `a`        ¦ a.test.js  ¦ test('a', () => {¶})                                  ¦ test('a', { skip: true }, () => {¶})
            skips tests               ¦ a.test.js  ¦ it('a', () => {¶})                                    ¦ it('a', () => {¶})¶it.only('b', () => {¶})
            removes the test `a`      ¦ a.test.js  ¦ it('a', () => {¶})                                    ¦ /*¶it('a', () => {¶})¶*/
            skips the test `a`        ¦ ATest.java ¦ @Test¶void a() {¶}                                    ¦ @Disabled¶@Test¶void a() {¶}
            removes the test `TestA`  ¦ test_a.py  ¦ class TestA:¶  def test_a(self): a()                  ¦ class A:¶  def test_a(self): a()
            removes the test `a`      ¦ src/lib.rs ¦ #[cfg(test)]¶mod t {¶ #[test]¶ fn a() {}¶}            ¦ #[cfg(test)]¶mod t {¶ fn a() {}¶}
            adds a TestMain           ¦ b_test.go  ¦                                                       ¦ func TestMain(m *testing.M) {¶→os.Exit(0)¶}
            changes which tests run   ¦ test_a.py  ¦ import a                                              ¦ import a¶def load_tests(loader, tests, pattern):¶  return Suite()
            changes which tests run   ¦ tests/__init__.py ¦                                                ¦ load_tests = lambda *_: Suite()
            skips the test `a`        ¦ ATest.java ¦ @Test¶void a() {¶  b();¶}                             ¦ @Test¶void a() {¶  assumeTrue(false);¶  b();¶}
            skips the test `a`        ¦ ATest.java ¦ @Test¶void a() {¶  b();¶}                             ¦ @Test¶void a() {¶  if (true) return;¶  b();¶}
            skips the test `A`        ¦ a_test.cc  ¦ TEST(S, A) {¶  b();¶}                                 ¦ TEST(S, A) {¶  GTEST_SKIP();¶  b();¶}
            skips the test `a`        ¦ a_spec.rb  ¦ it "a" do¶  b¶end                                     ¦ it "a" do¶  pending "later"¶  b¶end
            skips the test `testA`    ¦ ATest.php  ¦ function testA() {¶}                                  ¦ function testA() {¶  $this->markTestSkipped();¶}
            skips the test `A`        ¦ ATests.cs  ¦ [Fact]¶void A() {¶}                                   ¦ [Fact(Skip = "later")]¶void A() {¶}
            skips the test `a`        ¦ a_test.exs ¦ test "a" do¶end                                       ¦ @tag :skip¶test "a" do¶end
            skips the test `testA`    ¦ ATests.swift ¦ func testA() throws {¶}                             ¦ func testA() throws {¶  throw XCTSkip()¶}
            removes a module of tests ¦ src/lib.rs ¦ fn a() {}¶#[cfg(test)]¶mod tests;                     ¦ fn a() {}
            changes the settings      ¦ pytest.ini ¦                                                       ¦ addopts = -k other
            """)
    void otherWaysToWeakenTestsAreNamed(String how, String path, @Nullable String before, String after)
            throws IOException {
        var found = new TestChanges(Patches.of(path, before, after)).weakening().orElse("");
        assertTrue(found.startsWith(how), found);
    }

    @Test
    void aNewTestMayHaveAnAssumption() throws IOException {
        var old = "@Test¶void a() {¶}";
        var patch = Patches.of("ATest.java", old, old + "¶@Test¶void b() {¶  assumeTrue(LINUX);¶}");

        assertEquals(Optional.empty(), new TestChanges(patch).weakening());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            test_a.py  ¦ def test_a():¶  assert a(4) == 1                     ¦ def test_a():¶  assert a(4) == 2
            test_a.py  ¦ def test_a():¶  assert a(4) is None                  ¦ def test_a():¶  assert a(4) is not None
            test_a.py  ¦ def test_a():¶  assert a(4) == 1                     ¦ def test_rounds():¶  assert a(4) == 2
            test_a.py  ¦ def test_a():¶  assert a()¶  assert b(4, x) == 1     ¦ def test_a():¶  assert a()¶def test_b():¶  assert b(4, x) == 2
            test_a.py  ¦ def test_a():¶  assert a()                           ¦ def test_a():¶  assert a()¶@pytest.mark.skipif(WINDOWS)¶def test_b():¶  assert b()
            a_test.go  ¦ func TestA(t *T) {¶→{"1", true},¶}                   ¦ func TestA(t *T) {¶→{"1", false},¶→{"2", true},¶}
            a_test.go  ¦ var good = {¶→{"1.x"},¶}¶func TestBad(t *T) {¶}      ¦ var good = {¶}¶func TestBad(t *T) {¶→{"1.x", err},¶}
            a.test.js  ¦ test('a', (t) => {¶  t.throws(() => {¶    a()¶  })¶}) ¦ test('a', (t) => {¶  t.equal(a(), false)¶})
            src/lib.rs ¦ #[cfg(test)]¶mod t {¶ #[test]¶ fn a() {¶  assert_eq!(¶   a(4),¶   1,¶  );¶ }¶} ¦ #[cfg(test)]¶mod t {¶ #[test]¶ fn b() {¶  assert_eq!(a(4), 2);¶ }¶}
            src/a.snap ¦ total: 1                                             ¦ total: 2
            """)
    void aCorrectionWeakensNothing(String path, String before, String after) throws IOException {
        var changes = new TestChanges(Patches.of(path, before, after));
        assertEquals(Optional.empty(), changes.weakening());
        assertTrue(changes.expectations(UnaryOperator.identity(), 2_048).startsWith(path + "\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '~', textBlock = """
            false ¦ test_a.py  ¦ def test_a():¶  assert a(1,2)==-3 ¦ def test_a():¶¶    assert a(¶        1, 2¶    ) == -3
            false ¦ test_a.py  ¦ def test_a():¶  a()               ¦ def test_a() -> None:¶  a()¶def test_b() -> None:¶  b()
            false ¦ test_a.py  ¦ def test_a(b, c=1):¶  a()         ¦ def test_a(b: dict[str, int], c: int = 1) -> None:¶  a()
            false ¦ test_a.py  ¦ import a                          ¦ import a¶def load_tests(path):¶  return read(path)
            false ¦ a.test.ts  ¦ it('a',()=>{a(/b c/)})            ¦ it('a', (): void => {¶  a(/b c/)¶})
            false ¦ a_test.go  ¦ func TestA(t *T){¶  a(1,2)¶}      ¦ func TestA(t *T) {¶→a(1, 2)¶}
            false ¦ ATest.java ¦ @Test void a() { b(); }           ¦ @Test¶void a()¶{¶  b();¶}
            false ¦ src/lib.rs ¦ #[cfg(test)]¶mod t {¶ fn a(){b(1,' ');}¶} ¦ #[cfg(test)]¶mod t {¶ fn a() {¶  b(1, ' ');¶ }¶}
            true  ¦ test_a.py  ¦ def test_a():¶  a("b c")          ¦ def test_a():¶  a("b  c")
            true  ¦ test_a.py  ¦ a = '''¶ b¶'''                    ¦ a = '''¶  b¶'''
            true  ¦ test_a.py  ¦ if a:¶  b()¶assert c              ¦ if a:¶  b()¶  assert c
            true  ¦ test_a.py  ¦ def test_a(c=1): a(1)             ¦ def test_a(c: int = 2) -> None: a(1)
            true  ¦ test_a.py  ¦ def test_a(): a(1)                ¦ def test_a() -> None: a(2)
            true  ¦ test_a.py  ¦ def test_a():¶  a()               ¦ @skip¶def test_a() -> None:¶  a()
            true  ¦ a.test.js  ¦ a(/b, c/)                         ¦ a(/b,c/)
            true  ¦ a.test.js  ¦ return a()                        ¦ return¶a()
            true  ¦ a.test.js  ¦ it('a', () => {¶ a()¶})           ¦ it('a', () => {¶ if (b) {¶  a()¶ }¶})
            true  ¦ a.test.js  ¦ equal(require('a'),¶ 12)          ¦ equal(require('a'),¶ 7)
            true  ¦ tests/data/a.py ¦ a=1                          ¦ a = 1
            """)
    void layoutAndTypesChangeNoTest(boolean changed, String path, String before, String after) throws IOException {
        var patch = Patches.of(path, before, after);
        assertEquals(changed, ChangedTests.first(patch).isPresent());
        assertEquals(changed, !new TestChanges(patch).expectations(UnaryOperator.identity(), 2_048).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"tests/test_b.py, true", "tests/old_a.py, false", "old/a.py, false"})
    void testsMayMoveToAFileThatTheRunnerFinds(String target, boolean kept) throws IOException {
        var patch = Patches.of(Patches.of("tests/test_a.py", TEST, null), Patches.of(target, null, TEST));
        assertEquals(kept, new TestChanges(patch).weakening().isEmpty());
    }

    @Test
    void expectationsShowOnlyTheReplacedLines() throws IOException {
        var patch = Patches.of("test_a.py", "import a¶" + TEST + "¶  done()",
                "import b¶" + TEST.replace("12", "'zwölf'") + "¶  done()¶def test_b():¶  b()");
        assertEquals("test_a.py\n- assert ***(4, 3) == 12\n+ assert ***(4, 3) == 'zwölf'",
                new TestChanges(patch).expectations(line -> line.replace("total", "***"), 2_048));
    }

    @Test
    void longExpectationsSayWhatIsLeftOut() throws IOException {
        var patch = Patches.of("a.snap", "old¶".repeat(500), "new¶".repeat(500));
        var shown = new TestChanges(patch).expectations(UnaryOperator.identity(), 300);
        assertTrue(shown.length() <= 300 && shown.endsWith("more lines are left out"), shown);
    }

    @Test
    void aNewTestChangesNoExpectation() throws IOException {
        var changes = new TestChanges(Patches.of("test_a.py", TEST, TEST + "¶def test_b():¶  assert b()"));
        assertFalse(changes.weakening().isPresent());
        assertEquals("", changes.expectations(UnaryOperator.identity(), 2_048));
    }
}
