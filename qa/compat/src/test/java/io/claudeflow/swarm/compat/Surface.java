package io.claudeflow.swarm.compat;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The elements of an API, such as operations, messages and fields, each with its traits. The name of a nested element begins with that of its
 * owner. As text, each element is one line: its name and its traits, separated by tabs.
 */
final class Surface {
    /** A trait that users rely on. It must stay. */
    static final String HAS = "has ";
    /** A demand on users. It may go, but an existing element must not get a new one. */
    static final String NEEDS = "needs ";
    /** An upper limit, {@code max NAME NUMBER}. It may rise or go. */
    static final String MAX = "max ";
    /** A lower limit, {@code min NAME NUMBER}. It may fall or go. */
    static final String MIN = "min ";
    /** The accepted alternatives, {@code among NAME A | B}. They may become more, or the trait may go. */
    static final String AMONG = "among ";
    static final String OR = " | ";

    private final SortedMap<String, SortedSet<String>> elements = new TreeMap<>();

    /** The traits of one element. */
    record Element(SortedSet<String> traits) {
        Element has(String what) {
            return add(HAS + what);
        }

        Element needs(String what) {
            return add(NEEDS + what);
        }

        Element among(String name, Collection<String> alternatives) {
            return add(AMONG + name + " " + String.join(OR, new TreeSet<>(alternatives)));
        }

        Element add(String trait) {
            traits.add(trait.replaceAll("\\s+", " "));
            return this;
        }
    }

    /** The element of that name, which is added if it is new. */
    Element element(String name) {
        return new Element(elements.computeIfAbsent(name, _ -> new TreeSet<>()));
    }

    SortedMap<String, SortedSet<String>> elements() {
        return Collections.unmodifiableSortedMap(elements);
    }

    static Surface parse(String text) {
        var surface = new Surface();
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(line -> {
            var columns = List.of(line.split("\t", -1));
            surface.element(columns.getFirst()).traits().addAll(columns.subList(1, columns.size()));
        });
        return surface;
    }

    String text() {
        var text = new StringBuilder();
        elements.forEach((name, traits) -> {
            text.append(name);
            traits.forEach(trait -> text.append('\t').append(trait));
            text.append('\n');
        });
        return text.toString();
    }
}
