package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.api.v1alpha1.task.RepositoriesSpec;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.PagedList;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One row for each repository or issue of a template, as {@code swarm task items -o json} prints it. A row has the fields {@code repository}
 * and {@code phase}, and where they apply {@code issue}, {@code task}, {@code delivery}, {@code pullRequest}, {@code tokens}, {@code cost},
 * {@code duration}, {@code result}, {@code resultTruncated}, {@code resultKey}, {@code message} and {@code warnings}.
 *
 * @param round the template whose tasks they are: for a schedule without issues its last run, if that exists
 */
public record RepositoryRows(KubeObject round, List<JsonNode> rows) {
    /** Reads the tasks page by page, and keeps only their rows. */
    public static RepositoryRows read(KubeApi api, KubeObject template) {
        var round = Templates.watchesIssues(template)
                ? template
                : new Tasks(api, template.namespace()).find(template.text("status.schedule.lastRun"))
                        .filter(Templates::hasRepositories)
                        .orElse(template);
        var created = new ArrayList<JsonNode>();
        var _ = new PagedList(api, TaskPaths.all(template.namespace()),
                Map.of("labelSelector", RepositoriesSpec.TEMPLATE_LABEL + "=" + round.ledgerUid()))
                .forEach(task -> created.add(row(new KubeObject(task))));
        return of(round, created);
    }

    /** Puts the rows of the existing tasks into the order of the URLs, and adds one for each repository without a task. */
    public static RepositoryRows of(KubeObject round, List<JsonNode> created) {
        var urls = round.texts("spec.repositories.urls");
        var byUrl = new LinkedHashMap<String, List<JsonNode>>();
        urls.forEach(url -> byUrl.put(url, new ArrayList<>()));
        created.stream()
                .sorted(Comparator.comparingLong(row -> row.path("issue").asLong()))
                .forEach(
                        row -> byUrl.computeIfAbsent(row.path("repository").asText(), _ -> new ArrayList<>()).add(row));
        if (!Templates.watchesIssues(round)) {
            for (int at = 0; at < urls.size(); at++) {
                var rows = Objects.requireNonNull(byUrl.get(urls.get(at)));
                if (rows.isEmpty()) {
                    rows.add(withoutTask(round, urls.get(at), at));
                }
            }
        }
        return new RepositoryRows(round, byUrl.values().stream().flatMap(List::stream).toList());
    }

    private static JsonNode withoutTask(KubeObject round, String url, int position) {
        boolean deleted = position < round.number("status.repositories.created", 0);
        return JsonNodeFactory.instance.objectNode()
                .put("repository", url)
                .put("phase", deleted ? "Deleted" : TaskEnd.of(round).isPresent() ? "Cancelled" : "Pending")
                .put("message", deleted ? "its task no longer exists" : "not begun");
    }

    public static JsonNode row(KubeObject task) {
        var status = task.json().path("status");
        var phase = status.path("phase").asText("Pending");
        var row = JsonNodeFactory.instance.objectNode()
                .put("repository", task.json().at("/spec/inputs/0/git/url").asText());
        row.set("issue", task.json().at("/spec/pullRequest").get("issue"));
        row.put("task", task.name())
                .put("phase", phase)
                .put("delivery", status.at("/pullRequest/state").textValue())
                .put("pullRequest", status.at("/pullRequest/url").textValue());
        if (status.has("usage")) {
            row.put("tokens", status.at("/usage/inputTokens").asLong() + status.at("/usage/outputTokens").asLong());
            row.set("cost", status.path("usage").get("cost"));
        }
        Stream.of("duration", "result", "resultTruncated", "warnings")
                .forEach(field -> row.set(field, status.get(field)));
        if (status.path("resultTruncated").asBoolean()) {
            HeadAndTail.name(task.text("status.result"))
                    .ifPresent(name -> row.put("resultKey", AgentVariables.RESULTS + "/" + name));
        }
        if (!phase.equals("Completed")) {
            row.put("message", status.path("message").textValue());
        }
        return row.removeNulls();
    }

    /** @param phase null: all */
    public RepositoryRows inPhase(@Nullable String phase) {
        return new RepositoryRows(round,
                rows.stream()
                        .filter(row -> phase == null || row.path("phase").asText().equalsIgnoreCase(phase))
                        .toList());
    }
}
