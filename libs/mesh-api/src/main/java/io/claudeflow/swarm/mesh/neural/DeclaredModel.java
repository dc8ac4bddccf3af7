package io.claudeflow.swarm.mesh.neural;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * A model that a SwarmCluster or a SwarmAgent asks for.
 *
 * @param type empty: none
 * @param path empty: the built-in or pushed model of that name
 * @param sha256 of the file, in hex; empty: any
 * @param maxBatch the most rows that are joined for one run; 0: the default of its type
 * @param agents the only agents that may use it; empty: all
 */
public record DeclaredModel(String name, String type, String path, String sha256, int maxBatch, Set<String> agents) {
    /** Names of models are DNS labels. */
    public static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
    /** The built-in model that forecasts the swarm's own metrics, and learns from them. */
    public static final String SWARM_LOAD = "swarm-load";
    /** The types of the models that read pictures. */
    public static final Set<String> RECOGNITION_TYPES = Set.of("text-detection", "text-recognition");

    public DeclaredModel {
        agents = Set.copyOf(agents);
    }

    /** For all agents, with defaults. */
    public static DeclaredModel of(String name, String type, String path) {
        return new DeclaredModel(name, type, path, "", 0, Set.of());
    }

    /** The path without the password or the signed query that a URL may have. */
    public String shownPath() {
        return path.startsWith("https://") ? path.replaceFirst("//[^/]*@", "//").replaceFirst("\\?.*", "") : path;
    }
}
