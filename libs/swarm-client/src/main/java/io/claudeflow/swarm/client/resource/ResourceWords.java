package io.claudeflow.swarm.client.resource;

import io.claudeflow.swarm.client.caller.Usage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses the words that name resources: {@code swc}, {@code swc a b}, {@code swc/a swt/b}, {@code swc,swa}. */
public final class ResourceWords {
    private ResourceWords() {}

    /**
     * A type, or one object of it.
     *
     * @param name null: all of that type
     */
    public record Named(String type, @Nullable String name) {}

    /** Parses the words; throws an exception with an explanation if they are wrong. */
    public static List<Named> parse(List<String> words) {
        Usage.require(!words.isEmpty(), "name what you mean: a type (swarmclusters), types (swc,swa), or type/name");
        var named = new ArrayList<Named>();
        if (words.getFirst().contains("/")) {
            for (var word : words) {
                named.add(pair(word));
            }
            return named;
        }
        var types = List.of(words.getFirst().split(",", -1));
        Usage.require(!types.contains(""),
                "'" + words.getFirst() + "' has an empty type; separate types by one comma: swc,swa");
        var names = words.subList(1, words.size());
        for (var type : types) {
            if (names.isEmpty()) {
                named.add(new Named(type, null));
            }
            for (var name : names) {
                Usage.require(!name.contains("/"),
                        "'" + name + "' is type/name, but the type was named before; use one form or the other");
                named.add(new Named(type, name));
            }
        }
        return named;
    }

    /** Parses the name of one object: {@code type/name} or {@code type name}. */
    public static Named one(List<String> words) {
        var named = parse(words);
        Usage.require(named.size() == 1 && named.getFirst().name() != null,
                "name exactly one object, for example swarmcluster/research-swarm");
        return named.getFirst();
    }

    private static Named pair(String word) {
        var parts = word.split("/", -1);
        Usage.require(parts.length == 2 && !parts[0].isEmpty() && !parts[1].isEmpty() && !parts[0].contains(","),
                "'" + word + "' is not type/name, for example swarmcluster/research-swarm");
        return new Named(parts[0], parts[1]);
    }
}
