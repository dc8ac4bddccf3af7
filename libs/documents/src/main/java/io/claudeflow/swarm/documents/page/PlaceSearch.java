package io.claudeflow.swarm.documents.page;

import io.claudeflow.swarm.documents.page.TextLayer.Span;
import io.claudeflow.swarm.documents.source.Place;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the occurrence of a text that a place means. The excerpts count more than the line, because an earlier release or another recognition may have
 * counted the lines differently. A place whose excerpts were left out has empty ones.
 */
final class PlaceSearch {
    private static final String CUT = "…";

    private final Place place;
    private final String before;
    private final String after;

    PlaceSearch(Place place) {
        this.place = place;
        before = TextLayer.withoutBlanks(place.before().replaceFirst("^" + CUT, ""));
        after = TextLayer.withoutBlanks(place.after().replaceFirst(CUT + "$", ""));
    }

    /** Empty: the layers lack the text, or nothing says which of its occurrences is meant. */
    Optional<Span> in(List<TextLayer> layers) {
        var all = layers.stream().flatMap(layer -> layer.occurrences(place.match()).stream()).toList();
        var alone = all.stream().filter(Span::standsAlone).toList();
        return all.stream()
                .filter(span -> hasExcerpts(span) || span.line() == place.line())
                .min(Comparator.comparing((Span span) -> !hasExcerpts(span))
                        .thenComparing(span -> span.line() != place.line())
                        .thenComparing(span -> !span.standsAlone())
                        .thenComparing(span -> !span.before().equals(before))
                        .thenComparing(span -> !span.after().equals(after))
                        .thenComparingInt(span -> Math.abs(span.line() - place.line())))
                .or(() -> alone.stream().findFirst().filter(_ -> alone.size() == 1));
    }

    private boolean hasExcerpts(Span span) {
        return !(before.isEmpty() && after.isEmpty()) && span.before().endsWith(before)
                && span.after().startsWith(after);
    }
}
