package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.mesh.agent.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** How a wide failure is divided. The message of the coordinator's step stores the plan as JSON. Pure. */
public record DivisionPlan(List<Part> parts) {
    /** The plan for a failure that is not divided. */
    public static final DivisionPlan NONE = new DivisionPlan(List.of());
    /** The parameter of a part's step that has the part's patterns, one in each line. */
    public static final String OWN_FILES = "your files";
    private static final int MAX_INSTRUCTION_CHARS = 4_000;

    /**
     * @param path the path of the part's step
     * @param files the patterns of some of the baseline's {@link Findings#groups}
     * @param findings the number of the baseline's findings in these files
     */
    public record Part(String path, List<String> files, String instruction, int findings) {}

    /** The coordinator's answer, in which anything may be missing. */
    record Answer(@Nullable List<@Nullable Proposal> parts) {}

    record Proposal(@Nullable List<@Nullable String> files, @Nullable String instruction) {}

    /**
     * Reads the coordinator's answer. Every file with a finding gets exactly one part, even if the answer names the file twice or not at all. An answer
     * that does not fit, or that has more than the most parts, gives {@link #NONE}.
     */
    public static DivisionPlan of(String answer, Findings findings, int mostParts) {
        var proposals = proposals(answer);
        var groups = findings.groups();
        int[] owners = groups.stream().mapToInt(group -> owner(group.pattern(), proposals)).toArray();
        var named = IntStream.of(owners).filter(owner -> owner >= 0).distinct().sorted().toArray();
        if (named.length < 2 || named.length > mostParts) {
            return NONE;
        }
        // The groups are sorted by path, so a group that the answer has forgotten joins its neighbour.
        int neighbour = IntStream.of(owners).filter(owner -> owner >= 0).findFirst().orElseThrow();
        for (int at = 0; at < owners.length; at++) {
            neighbour = owners[at] < 0 ? neighbour : owners[at];
            owners[at] = neighbour;
        }
        var parts = new ArrayList<Part>();
        for (int owner : named) {
            var own = IntStream.range(0, owners.length)
                    .filter(at -> owners[at] == owner)
                    .mapToObj(groups::get)
                    .toList();
            parts.add(new Part(StepKey.PART + parts.size(), own.stream().map(Findings.Group::pattern).toList(),
                    ShortText.of(Objects.toString(proposals.get(owner).instruction(), ""), MAX_INSTRUCTION_CHARS),
                    own.stream().mapToInt(Findings.Group::count).sum()));
        }
        return new DivisionPlan(parts);
    }

    private static List<Proposal> proposals(String answer) {
        try {
            var read = Json.read(answer, Answer.class);
            var parts = read == null ? null : read.parts();
            return parts == null ? List.of() : parts.stream().filter(Objects::nonNull).toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Returns the index of the first proposal that names the pattern most exactly, or -1. */
    private static int owner(String pattern, List<Proposal> proposals) {
        int owner = -1;
        int best = -1;
        for (int at = 0; at < proposals.size(); at++) {
            for (var name : Objects.requireNonNullElse(proposals.get(at).files(), List.<@Nullable String>of())) {
                int exactness = name == null ? -1 : exactness(name.strip().replaceFirst("^\\./", ""), pattern);
                if (exactness > best) {
                    best = exactness;
                    owner = at;
                }
            }
        }
        return owner;
    }

    /** A name may also be a folder, or a prefix that is followed by {@code *}. Returns -1 if the name does not cover the pattern. */
    private static int exactness(String name, String pattern) {
        if (name.equals(pattern)) {
            return Integer.MAX_VALUE;
        }
        var prefix = name.endsWith("*") ? name.replaceFirst("\\*+$", "") : name.endsWith("/") ? name : name + "/";
        return pattern.startsWith(prefix) ? prefix.length() : -1;
    }

    /** Whether one of these patterns of a {@link Part} covers that file. */
    public static boolean covers(List<String> patterns, String file) {
        return patterns.stream()
                .anyMatch(pattern -> pattern.endsWith("*")
                        ? file.startsWith(pattern.substring(0, pattern.length() - 1))
                        : file.equals(pattern));
    }

    /** The stored form, which is empty for {@link #NONE}. */
    public String stored() {
        return parts.isEmpty() ? "" : Json.write(this);
    }

    /** Reads the {@link #stored} form. */
    public static DivisionPlan parse(String stored) {
        return stored.isEmpty() ? NONE : Json.read(stored, DivisionPlan.class);
    }
}
