package io.claudeflow.swarm.agent.recognition;

import io.claudeflow.swarm.documents.Passage;
import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a document after its pictures were recognised. Pure.
 *
 * @param pages one passage for each page. Rows are counted in these, so none of them repeats another
 * @param further other texts of the same pages, in which values are looked up too: the stamp on a scan, or a picture within text
 * @param unread why a scan was not read; empty: all were
 */
public record RecognizedDocument(List<Passage> pages, List<Passage> further, Optional<PictureText.Unread> unread) {
    /** A scan is its real text, unless the recognition has found this many times as much. */
    private static final double MIN_GAIN = 1.2;
    /** A text in another script is misread as a few characters of all scripts that the model knows. */
    private static final int MIN_LETTERS_OF_SCRIPT = 5;
    private static final Set<UnicodeScript> ALWAYS_KNOWN = EnumSet.of(UnicodeScript.LATIN, UnicodeScript.COMMON,
            UnicodeScript.INHERITED);
    private static final PictureText.Unread UNDECODABLE = new PictureText.Unread("it cannot be decoded", false);
    private static final PictureText.Unread BLANK = new PictureText.Unread("no text was recognised in it", false);

    /** @param scans by the indexes of their passages. A scan that cannot be rendered has no entry */
    public static RecognizedDocument of(List<Passage> passages, Map<Integer, PictureText> scans) {
        var pages = new ArrayList<>(passages);
        var further = new ArrayList<Passage>();
        var unread = new ArrayList<PictureText.Unread>();
        for (int at = 0; at < pages.size(); at++) {
            var page = pages.get(at);
            if (!page.picture()) {
                continue;
            }
            switch (scans.getOrDefault(at, UNDECODABLE)) {
                case PictureText.Unread failure -> unread.add(failure);
                case PictureText.Read(var text) -> {
                    var real = new Passage(page.file(), page.page(), page.text(), false);
                    var recognized = Passage.ofRecognized(page.file(), page.page(), text);
                    boolean gains = characters(text) >= MIN_GAIN * characters(page.text());
                    pages.set(at, gains ? recognized : real);
                    Stream.of(gains ? real : recognized).filter(other -> !other.text().isBlank()).forEach(further::add);
                }
            }
        }
        // The blank back of a page hides no value. But a model that has answered from blank pages may see more in them.
        if (!scans.isEmpty() && pages.stream().allMatch(page -> page.text().isBlank())) {
            unread.add(BLANK);
        }
        return new RecognizedDocument(pages, further,
                unread.stream().filter(PictureText.Unread::passing).findFirst().or(() -> unread.stream().findFirst()));
    }

    /**
     * Adds the pictures within the text of pages. One that was not read changes nothing.
     *
     * @param pictures by the indexes of their passages
     */
    public RecognizedDocument withInsets(Map<Integer, PictureText> pictures) {
        var all = new ArrayList<>(further);
        pictures.forEach((at, picture) -> {
            if (picture instanceof PictureText.Read(var text) && !text.isBlank()) {
                all.add(Passage.ofRecognized(pages.get(at).file(), pages.get(at).page(), text));
            }
        });
        return new RecognizedDocument(pages, all, unread);
    }

    /** The passages in which values are looked up. */
    public List<Passage> all() {
        return Stream.concat(pages.stream(), further.stream()).toList();
    }

    /**
     * Why the document may have values that its text lacks; empty: a value that is not in its text is not in the document.
     *
     * @param missing the values that were not found
     */
    public Optional<String> reasonNotToMark(Collection<String> missing) {
        return unread.map(PictureText.Unread::reason).or(() -> {
            var recognized = pages.stream().filter(Passage::recognized).map(Passage::text).toList();
            var letters = scripts(recognized).collect(Collectors.groupingBy(script -> script, Collectors.counting()));
            return scripts(recognized.isEmpty() ? List.of() : missing)
                    .filter(script -> !ALWAYS_KNOWN.contains(script)
                            && letters.getOrDefault(script, 0L) < MIN_LETTERS_OF_SCRIPT)
                    .findAny()
                    .map(_ -> "the answer is in a script that was not recognised in it");
        });
    }

    private static Stream<UnicodeScript> scripts(Collection<String> texts) {
        return texts.stream().flatMapToInt(String::codePoints).filter(Character::isLetter).mapToObj(UnicodeScript::of);
    }

    /** Counts the letters and digits of a text. */
    public static long characters(String text) {
        return text.codePoints().filter(Character::isLetterOrDigit).count();
    }
}
