package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.llm.Schemas;
import io.claudeflow.swarm.documents.source.CheckWarning;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** Finds the values of an item's answer that do not fit its schema. It also works for a kept answer, so these doubts are not stored. Pure. */
final class BrokenValues {
    private static final int NAMED_COLLECTIONS = 3;

    private BrokenValues() {}

    /** @param schema empty: the step has none */
    static Doubts in(String answer, String schema, Schemas schemas) {
        var rules = ParsedSchema.of(schema).forProviders().orElse(null);
        var value = rules == null ? null : JsonValues.parse(answer).orElse(null);
        if (value == null || rules == null) {
            return Doubts.NONE;
        }
        var ofCollections = new ArrayList<String>();
        var ofValues = new LinkedHashMap<String, String>();
        for (var violation : schemas.violations(rules, value)) {
            var clause = " does not fit the schema (" + violation.message() + ")";
            if (value.at(violation.pointer()).isContainerNode()) {
                ofCollections.add(CheckWarning.name(violation.pointer()) + clause);
            } else {
                ofValues.putIfAbsent(violation.pointer(), "it" + clause);
            }
        }
        int unnamed = ofCollections.size() - NAMED_COLLECTIONS;
        if (unnamed > 1) {
            ofCollections.subList(NAMED_COLLECTIONS, ofCollections.size()).clear();
            ofCollections.add("the answer breaks the schema in " + unnamed + " more places");
        }
        return new Doubts(List.copyOf(ofCollections), ofValues);
    }
}
