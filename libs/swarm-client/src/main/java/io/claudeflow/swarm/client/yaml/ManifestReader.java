package io.claudeflow.swarm.client.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** Reads manifests from files, folders and standard input. Errors name file and line; a file with an error yields no objects. */
public record ManifestReader(Caller caller) {
    /** File name that stands for standard input. */
    public static final String STANDARD_INPUT = "-";

    private static final int MAX_BYTES = 16 << 20;
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Zs}\\u200B&&[^ ]]");

    /** Reads the objects of these files, in order; a folder stands for its .yaml, .yml and .json files, sorted by name. */
    public List<Manifest> read(List<String> files) {
        var manifests = new ArrayList<Manifest>();
        for (var file : files) {
            if (file.equals(STANDARD_INPUT)) {
                manifests.addAll(parse("standard input", standardInput()));
                continue;
            }
            var path = caller.resolve(Path.of(file));
            if (Files.isDirectory(path)) {
                for (var inside : listed(file, path)) {
                    manifests.addAll(parse(Path.of(file).resolve(inside.getFileName()).toString(), text(file, inside)));
                }
            } else {
                manifests.addAll(parse(file, text(file, path)));
            }
        }
        return manifests;
    }

    private String standardInput() {
        try {
            return decoded("standard input", caller.input());
        } catch (IOException e) {
            throw wrong("standard input cannot be read: " + e.getMessage(), e);
        }
    }

    private static List<Path> listed(String name, Path folder) {
        try (var files = Files.list(folder)) {
            var found = files.filter(file -> file.toString().matches(".*\\.(ya?ml|json)")).sorted().toList();
            if (found.isEmpty()) {
                throw wrong(name + " is a folder without .yaml, .yml or .json files", null);
            }
            return found;
        } catch (IOException e) {
            throw wrong(name + " cannot be listed: " + e.getMessage(), e);
        }
    }

    private static String text(String name, Path path) {
        if (!Files.exists(path)) {
            throw wrong(name + " does not exist (looked for " + path + "); check the path", null);
        }
        try (var in = Files.newInputStream(path)) {
            return decoded(name, in);
        } catch (IOException e) {
            throw wrong(name + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static String decoded(String name, InputStream in) throws IOException {
        var bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw wrong(name + " is larger than " + (MAX_BYTES >> 20) + " MiB, which is not a manifest", null);
        }
        try {
            return TextDecoder.read(bytes);
        } catch (SwarmException e) {
            throw wrong(name + ": " + e.getMessage(), e);
        }
    }

    /** A remark for error messages about the first character that looks like a space but is not one to YAML; empty: there is none. */
    private static String invisible(String text) {
        var found = INVISIBLE.matcher(text);
        return found.find()
                ? " (line %d has the character %s, which YAML does not read as a space)".formatted(
                        text.substring(0, found.end()).lines().count(), Character.getName(text.charAt(found.start())))
                : "";
    }

    /** Reads the objects of a text; {@code file} is its name in messages. */
    public static List<Manifest> parse(String file, String text) {
        var manifests = new ArrayList<Manifest>();
        var hint = invisible(text);
        documents(file, text).forEach(tree -> add(file, tree, hint, manifests));
        if (manifests.isEmpty()) {
            throw wrong(file + " holds no object; a manifest has apiVersion, kind and metadata.name", null);
        }
        return manifests;
    }

    /** The first document of a text, of any form; a NullNode if there is none. */
    public static JsonNode document(String file, String text) {
        return documents(file, text).stream().findFirst().map(NodeTree::json).orElse(NullNode.getInstance());
    }

    private static List<NodeTree> documents(String file, String text) {
        var documents = new ArrayList<NodeTree>();
        var options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        options.setCodePointLimit(MAX_BYTES);
        // Avoids snakeyaml's own facade, which searches all jars for a logger.
        var composer = new Composer(new ParserImpl(new StreamReader(text), options), new KubeResolver(), options);
        try {
            while (composer.checkNode()) {
                documents.add(NodeTree.of(file, composer.getNode()));
            }
        } catch (MarkedYAMLException e) {
            var mark = e.getProblemMark();
            var place = mark == null ? file : file + ":" + (mark.getLine() + 1);
            throw wrong(place + ": this is not YAML: " + e.getProblem() + invisible(text), e);
        } catch (YAMLException e) {
            throw wrong(file + ": this is not YAML: " + e.getMessage(), e);
        }
        return documents;
    }

    private static void add(String file, NodeTree tree, String hint, List<Manifest> manifests) {
        if (tree.json().isNull()) {
            return;
        }
        int line = tree.lines().getOrDefault("", 1);
        if (!(tree.json() instanceof ObjectNode object)) {
            throw wrong(
                    file + ":" + line + ": this is not an object; a manifest has apiVersion, kind and metadata.name",
                    null);
        }
        for (var field : List.of("apiVersion", "kind")) {
            if (!object.path(field).isTextual() || object.path(field).asText().isBlank()) {
                throw wrong(file + ":" + line + ": " + field + " is missing; for example apiVersion: "
                        + "swarm.claudeflow.io/v1alpha1, kind: SwarmCluster" + hint, null);
            }
        }
        if (object.path("kind").asText().equals("List") && object.path("items").isArray()) {
            int index = 0;
            for (var item : object.path("items")) {
                if (item instanceof ObjectNode inside) {
                    manifests.add(new Manifest(file, tree.below("items[" + index + "]"), inside, hint));
                }
                index++;
            }
            return;
        }
        if (!object.path("metadata").path("name").isTextual()) {
            throw wrong(file + ":" + line + ": metadata.name is missing, or is not a text" + hint, null);
        }
        manifests.add(new Manifest(file, tree.lines(), object, hint));
    }

    static SwarmException wrong(String sentence, @org.jspecify.annotations.Nullable Throwable cause) {
        return new SwarmException(ErrorCode.INVALID, sentence, cause);
    }
}
