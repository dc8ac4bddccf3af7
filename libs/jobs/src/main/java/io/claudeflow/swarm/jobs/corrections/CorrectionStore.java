package io.claudeflow.swarm.jobs.corrections;

import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the corrections of one person in the shared memory, as numbered pages of {@link CorrectionLine}s. Each table needs all of them, so a few
 * large entries are faster than many small ones. A page is written only if it is still as it was read, which needs no transaction of the backend.
 */
public final class CorrectionStore {
    /** The first line of each page. */
    private static final String HEADER = "corrections 1\n";
    /** A page with this many bytes takes no further items. Its remaining room is for changes to the items that it has. */
    private static final int FULL_BYTES = 512 << 10;
    private static final int MAX_LINE_BYTES = 480 << 10;
    private static final int ATTEMPTS = 30;
    private static final int PAUSE_MILLIS = 20;

    private final Pages pages;

    /** Decides on a change. The plan is called again if somebody else has written meanwhile. */
    public interface Plan {
        /** Returns all corrections that each changed content is to have. */
        Map<String, List<Correction>> of(Corrections present) throws InterruptedException;
    }

    private static final class Page {
        private final Pages.Version version;
        private final SequencedSet<CorrectionLine> lines;
        private int bytes = HEADER.length();
        private boolean changed;

        Page(Pages.Version version, List<CorrectionLine> stored) {
            this.version = version;
            lines = new LinkedHashSet<>(stored);
            lines.forEach(line -> bytes += size(line));
        }

        void add(CorrectionLine line) {
            bytes += lines.add(line) ? size(line) : 0;
            changed = true;
        }

        void remove(CorrectionLine line) {
            bytes -= lines.remove(line) ? size(line) : 0;
            changed = true;
        }
    }

    public CorrectionStore(MemoryClient memory, String person) {
        this(new MemoryPages(memory, Sha256.hex(person).substring(0, 32)));
    }

    CorrectionStore(Pages pages) {
        this.pages = pages;
    }

    /** Returns a text that changes with every write. It takes one request. */
    public String version() throws InterruptedException {
        return pages.list().stream().map(Pages.Version::tag).collect(Collectors.joining(","));
    }

    /** Reads all corrections. That takes one request if the person has none. */
    public Corrections read() throws InterruptedException {
        var lines = new ArrayList<CorrectionLine>();
        for (var page : pages.read(pages.list().stream().filter(Pages.Version::trusted).toList())) {
            lines.addAll(lines(page));
        }
        return new Corrections(lines);
    }

    /** Stores a change. If this method throws, a part of the change may have been stored, but no earlier correction is lost. */
    public void change(Plan plan) throws InterruptedException {
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            if (tryChange(plan)) {
                return;
            }
            Thread.sleep(Duration.ofMillis(ThreadLocalRandom.current().nextInt(attempt * PAUSE_MILLIS)));
        }
        throw new SwarmException(ErrorCode.UNAVAILABLE,
                "too many commands are storing your corrections at once; try again");
    }

    /** The corrections that have changed at that time or later, by their contents. */
    public Map<String, List<Correction>> since(Instant time) throws InterruptedException {
        var all = read();
        return all.contents()
                .stream()
                .flatMap(content -> all.of(content).stream())
                .filter(correction -> !correction.time().isBefore(time))
                .collect(Collectors.groupingBy(Correction::content));
    }

    /** Adds the corrections of another store. Where both stores have a value, the later value wins. */
    public void add(Map<String, List<Correction>> others) throws InterruptedException {
        change(present -> {
            var changes = new HashMap<String, List<Correction>>();
            others.forEach((content, added) -> {
                var merged = new LinkedHashMap<String, Correction>();
                Stream.concat(added.stream(), present.of(content).stream())
                        .forEach(one -> merged.merge(one.element().key(), one, Correction::merge));
                changes.put(content, List.copyOf(merged.values()));
            });
            return changes;
        });
    }

    /** Removes the values and confirmations with these IDs, and what was learned from them. Returns the IDs that were found. */
    public Set<String> retract(Set<String> ids) throws InterruptedException {
        var found = new HashSet<String>();
        change(present -> {
            var changes = new HashMap<String, List<Correction>>();
            for (var content : present.contents()) {
                changes.put(content, present.of(content).stream().map(one -> without(one, ids, found)).toList());
            }
            return changes;
        });
        return found;
    }

    private static Correction without(Correction correction, Set<String> ids, Set<String> found) {
        var values = new TreeMap<>(correction.values());
        boolean unconfirmed = ids.contains(correction.confirmationId());
        if (unconfirmed && (values.values().removeIf(value -> !value.changed()) | correction.confirmed())) {
            found.add(correction.confirmationId());
        }
        for (var pointer : correction.values().keySet()) {
            var id = correction.id(pointer);
            if (ids.contains(id)) {
                values.remove(pointer);
                found.add(id);
            }
        }
        return correction.with(values, correction.confirmed() && !unconfirmed);
    }

    private boolean tryChange(Plan plan) throws InterruptedException {
        var listed = pages.list();
        var versions = listed.stream().filter(Pages.Version::trusted).toList();
        var texts = pages.read(versions);
        var all = new ArrayList<Page>();
        var homes = new HashMap<String, Map<CorrectionLine, List<Page>>>();
        for (int at = 0; at < versions.size(); at++) {
            var page = new Page(versions.get(at), lines(texts.get(at)));
            all.add(page);
            page.lines.forEach(line -> homes.computeIfAbsent(line.content(), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(line, _ -> new ArrayList<>())
                    .add(page));
        }
        var changes = plan.of(new Corrections(all.stream().flatMap(page -> page.lines.stream()).toList()));
        var layout = new Layout(all, listed.isEmpty() ? 0 : listed.getLast().number() + 1);
        changes.forEach((content, corrections) -> layout.replace(homes.getOrDefault(content, Map.of()), corrections));
        // A line only moves towards the last page. Writing the pages in reverse order stores it on its new page before it leaves its old page.
        for (var page : all.reversed()) {
            if (page.changed && !pages.write(page.version, page.lines.stream()
                    .map(line -> line.text() + "\n")
                    .collect(Collectors.joining("", HEADER, "")))) {
                return false;
            }
        }
        return true;
    }

    /** Decides which page gets a line. */
    private static final class Layout {
        private final List<Page> pages;
        private int nextNumber;

        Layout(List<Page> pages, int nextNumber) {
            this.pages = pages;
            this.nextNumber = nextNumber;
        }

        void replace(Map<CorrectionLine, List<Page>> old, List<Correction> corrections) {
            var wanted = new LinkedHashMap<CorrectionLine, Correction>();
            corrections.stream()
                    .filter(correction -> !correction.isEmpty())
                    .forEach(correction -> wanted.put(CorrectionLine.of(correction), correction));
            var vacated = new HashMap<String, Page>();
            var remaining = corrections.stream().flatMap(Correction::parts).collect(Collectors.toSet());
            old.forEach((line, homes) -> {
                if (!line.isRetraction() && wanted.remove(line) == null) {
                    var earlier = line.read();
                    var home = homes.getFirst();
                    homes.forEach(page -> page.remove(line));
                    vacated.put(earlier.element().key(), home);
                    // A retraction is shorter than the line that it replaces, so it fits on the same page.
                    var retraction = CorrectionLine.retraction(line.content());
                    if (!old.containsKey(retraction) && !earlier.parts().allMatch(remaining::contains)) {
                        home.add(retraction);
                    }
                }
            });
            wanted.forEach((line, correction) -> {
                if (size(line) > MAX_LINE_BYTES) {
                    throw new SwarmException(ErrorCode.INVALID, "a row of " + correction.item() + " has more than "
                            + (MAX_LINE_BYTES >> 10) + " KiB with the model's values, which is too long to be stored;"
                            + " correct the values of a list one by one");
                }
                var home = vacated.get(correction.element().key());
                (home != null && home.bytes + size(line) <= MemoryVariables.MAX_VALUE_BYTES ? home : last()).add(line);
            });
        }

        private Page last() {
            if (pages.isEmpty() || pages.getLast().bytes >= FULL_BYTES) {
                pages.add(new Page(Pages.Version.ofNew(nextNumber++), List.of()));
            }
            return pages.getLast();
        }
    }

    private static int size(CorrectionLine line) {
        return line.text().getBytes(StandardCharsets.UTF_8).length + 1;
    }

    private static List<CorrectionLine> lines(String page) {
        if (!page.startsWith(HEADER)) {
            throw unreadable();
        }
        var lines = new ArrayList<CorrectionLine>();
        for (int from = HEADER.length(); from < page.length();) {
            int end = page.indexOf('\n', from);
            if (end < from + CorrectionLine.CONTENT_CHARS + 2) {
                throw unreadable();
            }
            lines.add(new CorrectionLine(page.substring(from, end)));
            from = end + 1;
        }
        return lines;
    }

    private static SwarmException unreadable() {
        return new SwarmException(ErrorCode.INVALID, "an entry of swarm.corrections was written by a newer release, or"
                + " by hand; upgrade this command, or see: swarm memory list swarm.corrections");
    }
}
