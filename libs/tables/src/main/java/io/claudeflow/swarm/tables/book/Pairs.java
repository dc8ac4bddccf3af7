package io.claudeflow.swarm.tables.book;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Pairs the members of two lists by their indexes. The caller applies several rules, beginning with the most certain one, and each rule takes linear
 * time. Pure.
 */
final class Pairs {
    /** A value that occurs in more rows than this does not help to tell rows apart. */
    private static final int MAX_CANDIDATES = 32;

    private final Set<Integer> freeLeft = new LinkedHashSet<>();
    private final Set<Integer> freeRight = new LinkedHashSet<>();
    private final Map<Integer, Integer> rightOfLeft = new HashMap<>();

    private record Hint(Object group, int column, Digest value) {}

    private record Candidate(int left, int right, double likeness) {}

    Pairs(IntStream left, IntStream right) {
        left.forEach(freeLeft::add);
        right.forEach(freeRight::add);
    }

    Map<Integer, Integer> rightOfLeft() {
        return rightOfLeft;
    }

    private void pair(int left, int right) {
        if (freeLeft.contains(left) && freeRight.remove(right)) {
            freeLeft.remove(left);
            rightOfLeft.put(left, right);
        }
    }

    /** Pairs members with equal keys, in their order. A member whose key is an empty list is skipped. */
    void byKey(IntFunction<List<?>> leftKey, IntFunction<List<?>> rightKey, BiPredicate<Integer, Integer> fits) {
        if (freeLeft.isEmpty()) {
            return;
        }
        var waiting = new HashMap<List<?>, Queue<Integer>>();
        freeRight.forEach(right -> waiting.computeIfAbsent(rightKey.apply(right), _ -> new ArrayDeque<>(1)).add(right));
        waiting.remove(List.of());
        for (int left : List.copyOf(freeLeft)) {
            var queue = waiting.get(leftKey.apply(left));
            if (queue != null && !queue.isEmpty() && fits.test(left, queue.element())) {
                pair(left, queue.remove());
            }
        }
    }

    void byKey(IntFunction<List<?>> leftKey, IntFunction<List<?>> rightKey) {
        byKey(leftKey, rightKey, (_, _) -> true);
    }

    /**
     * Pairs members of the same group that share at least half of their values, beginning with the members that share the most. A member whose group is
     * an empty list is skipped.
     */
    void byLikeness(IntFunction<List<?>> leftGroup, IntFunction<List<Digest>> leftValues,
            IntFunction<List<?>> rightGroup,
            IntFunction<List<Digest>> rightValues) {
        if (freeLeft.isEmpty()) {
            return;
        }
        var ofRight = new HashMap<Integer, List<Digest>>();
        var holders = new HashMap<Hint, List<Integer>>();
        for (int right : freeRight) {
            var values = rightValues.apply(right);
            ofRight.put(right, values);
            hints(rightGroup.apply(right), values)
                    .forEach(hint -> holders.computeIfAbsent(hint, _ -> new ArrayList<>(1)).add(right));
        }
        var candidates = new ArrayList<Candidate>();
        for (int left : freeLeft) {
            var values = leftValues.apply(left);
            hints(leftGroup.apply(left), values).stream()
                    .map(hint -> holders.getOrDefault(hint, List.of()))
                    .filter(rights -> rights.size() <= MAX_CANDIDATES)
                    .flatMap(List::stream)
                    .distinct()
                    .map(right -> new Candidate(left, right, likeness(values, ofRight.getOrDefault(right, List.of()))))
                    .filter(candidate -> candidate.likeness() >= 0.5)
                    .forEach(candidates::add);
        }
        candidates.sort(Comparator.comparingDouble(candidate -> -candidate.likeness()));
        candidates.forEach(candidate -> pair(candidate.left(), candidate.right()));
    }

    private static List<Hint> hints(List<?> group, List<Digest> values) {
        return IntStream.range(0, group.isEmpty() ? 0 : values.size())
                .filter(column -> !values.get(column).isEmpty())
                .mapToObj(column -> new Hint(group, column, values.get(column)))
                .toList();
    }

    /** Returns the fraction of the columns with a value in which both rows have the same value. */
    static double likeness(List<Digest> one, List<Digest> other) {
        int filled = 0;
        int equal = 0;
        for (int column = 0; column < one.size(); column++) {
            if (!one.get(column).isEmpty() || !other.get(column).isEmpty()) {
                filled++;
                equal += one.get(column).equals(other.get(column)) ? 1 : 0;
            }
        }
        return filled == 0 ? 0 : (double) equal / filled;
    }
}
