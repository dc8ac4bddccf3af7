package io.claudeflow.swarm.local.api.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.local.api.error.FieldError;
import io.claudeflow.swarm.local.api.json.KubeJson;
import io.claudeflow.swarm.local.api.select.LabelSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Common rules of workload kinds: selector and pod template have to match. */
final class TemplateRules {
    private TemplateRules() {}

    static void defaults(ObjectNode workload) {
        var template = KubeJson.child(KubeJson.child(workload, "spec"), "template");
        KubeJson.child(template, "metadata");
        PodDefaults.apply(KubeJson.child(template, "spec"));
    }

    /** Validates selector and template of a workload with restart policy Always. */
    static List<FieldError> check(ObjectNode workload) {
        var spec = workload.path("spec");
        var errors = new ArrayList<FieldError>();
        var selector = spec.path("selector");
        var labels = spec.path("template").path("metadata").path("labels");
        if (selector.isMissingNode()) {
            errors.add(FieldError.required("spec.selector", ""));
        } else if (selector.isEmpty()) {
            errors.add(FieldError.invalid("spec.selector", selector, "empty selector is invalid for "
                    + workload.path("kind").asText().toLowerCase(Locale.ROOT)));
        }
        if (selector.isMissingNode()
                || (!selector.isEmpty() && !LabelSelector.of(selector).test(spec.path("template")))) {
            errors.add(FieldError.invalid("spec.template.metadata.labels", labels.isMissingNode()
                    ? KubeJson.MAPPER.nullNode()
                    : labels, "`selector` does not match template `labels`"));
        }
        errors.addAll(PodChecks.check(spec.path("template").path("spec"), "spec.template.spec"));
        var restart = KubeJson.string(spec, "template", "spec", "restartPolicy");
        if (!restart.equals("Always")) {
            errors.add(new FieldError(FieldError.Kind.NOT_SUPPORTED, "spec.template.spec.restartPolicy",
                    KubeJson.text(TextNode.valueOf(restart)), "supported values: \"Always\""));
        }
        return errors;
    }

    /** Returns an error when that field has changed. */
    static List<FieldError> immutable(JsonNode next, JsonNode live, String... path) {
        var value = KubeJson.at(next, path);
        return KubeJson.same(value, KubeJson.at(live, path))
                ? List.of()
                : List.of(FieldError.invalid(String.join(".", path), value, "field is immutable"));
    }
}
