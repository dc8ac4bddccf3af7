package io.claudeflow.swarm.documents.source;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The terms that are wanted, with the lines on which they were found. Its size depends on the answer, and not on the document. */
class Hits {
    /** Several lines are kept for each value, so that the one nearest to the other values of its record can be chosen. */
    private static final int LINES_PER_VALUE = 32;

    private final Map<Term, Integer> room = new HashMap<>();
    private final Map<Term, NavigableMap<Long, Hit>> found = new HashMap<>();
    /** For each date that was found, whether all its places have another reading. */
    private final Map<Term, Boolean> openDates = new HashMap<>();

    record Hit(Section section, int line, int start, int end) {
        long position() {
            return Hits.position(section, line);
        }
    }

    /** Orders the lines of all sections. */
    static long position(Section section, int line) {
        return ((long) section.index << Integer.SIZE) + line;
    }

    void want(Term term) {
        room.merge(term, LINES_PER_VALUE, Integer::sum);
    }

    /** Whether each date is offered, as {@link Readings} needs it. */
    boolean wantsAll() {
        return false;
    }

    boolean wants(Term term) {
        return room.containsKey(term);
    }

    <T extends Term> Stream<T> wanted(Class<T> kind) {
        return room.keySet().stream().filter(kind::isInstance).map(kind::cast);
    }

    void offer(Term term, Section section, int start, int end) {
        var most = room.get(term);
        if (most != null && lines(term).size() < most) {
            var hit = new Hit(section, section.line(start), start, end);
            found.computeIfAbsent(term, _ -> new TreeMap<>()).putIfAbsent(hit.position(), hit);
        }
    }

    /** @param open whether the place has another reading, with the day and the month exchanged */
    void offerDate(Term term, boolean open, Section section, int start, int end) {
        if (room.containsKey(term)) {
            openDates.merge(term, open, Boolean::logicalAnd);
        }
        offer(term, section, start, end);
    }

    boolean isOpenDate(List<Term> terms) {
        return terms.stream().anyMatch(term -> openDates.getOrDefault(term, false));
    }

    int count(List<Term> terms) {
        return terms.stream().mapToInt(term -> lines(term).size()).sum();
    }

    Stream<Hit> all(List<Term> terms) {
        return terms.stream().flatMap(term -> lines(term).values().stream());
    }

    boolean has(List<Term> terms, long position) {
        for (var term : terms) {
            if (lines(term).containsKey(position)) {
                return true;
            }
        }
        return false;
    }

    /** Returns up to that many positions of each term from the given one on, and as many from the beginning. */
    Stream<Long> from(List<Term> terms, long position, int most) {
        return terms.stream()
                .map(this::lines)
                .flatMap(lines -> Stream.of(lines.tailMap(position, true), lines))
                .flatMap(lines -> Stream
                        .iterate(lines.firstEntry(), Objects::nonNull, one -> lines.higherEntry(one.getKey()))
                        .limit(most))
                .map(Map.Entry::getKey);
    }

    /** Whether a term stands on more lines than were kept. */
    boolean isFull(List<Term> terms) {
        return terms.stream().anyMatch(term -> lines(term).size() >= room.getOrDefault(term, LINES_PER_VALUE));
    }

    /** Returns the nearest places of each term on both sides of a position. */
    Stream<Hit> around(List<Term> terms, long position) {
        return terms.stream()
                .map(this::lines)
                .flatMap(lines -> Stream.concat(Stream.ofNullable(lines.ceilingEntry(position)),
                        Stream.ofNullable(lines.floorEntry(position))))
                .map(Map.Entry::getValue);
    }

    Optional<Hit> nearest(List<Term> terms, long position) {
        return around(terms, position).min(Comparator.comparingLong(hit -> Math.abs(hit.position() - position)));
    }

    private NavigableMap<Long, Hit> lines(Term term) {
        return found.getOrDefault(term, Collections.emptyNavigableMap());
    }
}
