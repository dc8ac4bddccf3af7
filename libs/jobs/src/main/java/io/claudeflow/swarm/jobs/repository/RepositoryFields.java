package io.claudeflow.swarm.jobs.repository;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields that the options for repositories give a new task. Pure.
 *
 * @param urls empty: a copy keeps the repositories of its original
 * @param template whether a single repository gets a template too
 * @param secret the name of the Secret with the token; null: there is no new one
 * @param watch null: the task looks for no label
 */
public record RepositoryFields(List<String> urls, boolean template, @Nullable String secret, boolean pullRequest,
        @Nullable String author, @Nullable Integer parallelism, @Nullable Watch watch) {
    private static final String ISSUE_POLLING = "@every 2m";

    /** The label that a template looks for, and what it does about it. */
    public record Watch(String label, List<String> maintainers, boolean reviews, List<String> branches, boolean logs) {
        private void writeTo(ObjectNode repositories) {
            repositories.put("issueLabel", label);
            maintainers.forEach(user -> repositories.withArrayProperty("maintainers").add(user));
            if (reviews) {
                repositories.put("reviews", true);
            }
            if (logs) {
                repositories.put("logs", true);
            }
            branches.forEach(pattern -> repositories.withArrayProperty("branches").add(pattern));
        }
    }

    /** The repositories of a spec, in either of its two forms. */
    public static List<String> urlsOf(JsonNode spec) {
        return Stream.concat(spec.at("/repositories/urls").valueStream(), gitInputs(spec).map(git -> git.path("url")))
                .map(JsonNode::asText)
                .toList();
    }

    /** Whether a spec names a Secret with a token. */
    public static boolean hasToken(JsonNode spec) {
        return Stream.concat(Stream.of(spec.path("repositories"), spec.path("pullRequest")), gitInputs(spec))
                .anyMatch(part -> part.has("secretRef"));
    }

    private static Stream<ObjectNode> gitInputs(JsonNode spec) {
        return spec.path("inputs")
                .valueStream()
                .filter(input -> input.has("git"))
                .map(input -> (ObjectNode) input.path("git"));
    }

    /** Writes these fields into an empty spec, or into the spec of the task that is copied. */
    public void writeTo(ObjectNode spec) {
        if (!urls.isEmpty()) {
            replaceRepositories(spec);
        }
        if (spec.path("repositories") instanceof ObjectNode repositories) {
            Optional.ofNullable(parallelism).ifPresent(limit -> repositories.put("parallelism", limit));
            Optional.ofNullable(watch).ifPresent(wanted -> wanted.writeTo(repositories));
        }
        if (secret != null) {
            secretHolders(spec).forEach(holder -> holder.putObject("secretRef").put("name", secret));
        }
        if (pullRequest || watch != null) {
            var settings = spec.withObjectProperty("pullRequest");
            Optional.ofNullable(author).ifPresent(name -> settings.put("author", name));
        }
    }

    /** The original's Secrets, branch and issue belong to its own repositories, and its token must not reach another server. */
    private void replaceRepositories(ObjectNode spec) {
        spec.remove(List.of("inputs", "repositories", "borrow", "continues"));
        if (spec.path("pullRequest") instanceof ObjectNode settings) {
            settings.remove(List.of("secretRef", "base", "issue", "number"));
        }
        if (template || urls.size() > 1 || watch != null) {
            urls.forEach(spec.putObject("repositories").putArray("urls")::add);
        } else {
            spec.putArray("inputs").addObject().putObject("git").put("url", urls.getFirst());
        }
    }

    /** A task with a second Secret keeps the token that may write from its agents, and so does its copy. */
    private static Stream<ObjectNode> secretHolders(ObjectNode spec) {
        if (spec.path("pullRequest") instanceof ObjectNode settings && settings.has("secretRef")) {
            return Stream.of(settings);
        }
        return spec.path("repositories") instanceof ObjectNode repositories ? Stream.of(repositories) : gitInputs(spec);
    }

    /** Adds the schedule that polls the issues. It is apart from {@link #writeTo}, because a copy drops the schedule of its original. */
    public void addSchedule(ObjectNode fields) {
        if (watch != null) {
            fields.putObject("schedule").put("cron", ISSUE_POLLING);
        }
    }
}
