package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.claudeflow.swarm.documents.source.CheckWarning;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Turns the edits of one answer into the corrections of its item's content. Its only side effect is to update its {@link Tally}. */
public final class Revision {
    private final Subject subject;
    private final Instant now;
    private final Instant lastChange;
    private final Tally tally;
    private List<Correction> corrections;
    private CorrectedAnswer answer;
    /** The rows that have been edited since the answer was corrected, by their pointers. */
    private final Map<String, Draft> drafts = new TreeMap<>();
    private boolean hasUndone;

    /** @param model the answer without corrections, which is an object or an array */
    public record Subject(String content, String item, JsonNode model, Fields fields) {}

    /**
     * @param row the pointer of the innermost element that has the value; empty if the value is in no list
     * @param list the same pointer with a star in place of each index
     */
    private record Address(String row, String list, String relative) {}

    private static final class Draft {
        private final String list;
        private final TreeMap<String, Correction.Value> values = new TreeMap<>();
        private final Set<String> copies = new HashSet<>();
        private boolean confirmed;

        Draft(String list) {
            this.list = list;
        }
    }

    public Revision(Subject subject, List<Correction> present, Instant now, Tally tally) {
        this.subject = subject;
        this.now = now;
        this.tally = tally;
        corrections = present;
        lastChange = Correction.lastChangeOfNumbers(present);
        answer = new CorrectedAnswer(subject.model(), present, subject.fields());
    }

    /** Throws Invalid if the answer has no such value. */
    public void add(Edit edit) {
        add(edit, Set.of(subject.item()));
    }

    /** @param items the items in whose rows the person has confirmed the value */
    void confirm(String pointer, Set<String> items) {
        add(new Edit.Confirm(0, pointer), items);
    }

    private void add(Edit edit, Set<String> items) {
        if (hasUndone && !(edit instanceof Edit.Undo)) {
            refresh();
        }
        var pointer = edit.pointer();
        if (!has(pointer)) {
            // A row of a table has a cell for each field that any answer has.
            if (edit instanceof Edit.Correct) {
                throw new SwarmException(ErrorCode.INVALID,
                        "the answer for " + subject.item() + " has no value " + CheckWarning.name(pointer));
            }
            return;
        }
        switch (edit) {
            case Edit.Correct correct -> correct(pointer, correct.value());
            case Edit.Confirm _ -> confirmAll(pointer, items);
            case Edit.Undo _ -> undo(pointer);
        }
    }

    /** Corrects a value. If the typed value is the model's value, an earlier correction is retracted instead, unless the row is confirmed. */
    void retype(String pointer, JsonNode typed) {
        var address = address(pointer);
        var old = answer.applied().get(pointer);
        var value = subject.fields()
                .convert(address.list() + address.relative(), typed, answer.json().at(pointer))
                .orElse(typed);
        boolean isModels = old != null && old.changed()
                && Answers.same(value, old.was().isMissingNode() ? NullNode.getInstance() : old.was());
        add(isModels && !draft(address).confirmed ? new Edit.Undo(0, pointer) : new Edit.Correct(0, pointer, typed));
    }

    /** Ends the confirmation of a value's row, and of the values in it that were not corrected. */
    void withdraw(String pointer) {
        var address = address(pointer);
        var draft = draft(address);
        draft.confirmed = false;
        draft.values.entrySet().removeIf(value -> {
            boolean ends = !value.getValue().changed() && Answers.isWithin(address.row() + value.getKey(), pointer);
            if (ends) {
                tally.undone(subject.content() + address.row() + value.getKey());
            }
            return ends;
        });
    }

    /** Whether the answer has this value, or the task has asked for it. */
    boolean has(String pointer) {
        var address = address(pointer);
        return !answer.json().at(pointer).isMissingNode() || !answer.json().at(address.row()).isMissingNode()
                && subject.fields().has(address.list() + address.relative());
    }

    /** Returns all corrections of the content, including the corrections that do not apply to this answer. */
    public List<Correction> corrections() {
        var replaced = Collections.newSetFromMap(new IdentityHashMap<Correction, Boolean>());
        var revised = new ArrayList<Correction>();
        drafts.forEach((row, draft) -> {
            var old = answer.placed().get(row);
            if (old != null) {
                replaced.add(old);
            }
            revised.add(new Correction(subject.content(), subject.item(),
                    row.isEmpty() ? Correction.Element.NONE : answer.elements(draft.list).describe(row, draft.values),
                    draft.values, draft.confirmed, draft.copies, old == null ? "" : old.fingerprint()));
        });
        corrections.stream().filter(correction -> !replaced.contains(correction)).forEach(revised::add);
        revised.removeIf(Correction::isEmpty);
        return revised;
    }

    CorrectedAnswer answer() {
        return answer;
    }

    private void correct(String pointer, JsonNode typed) {
        var address = address(pointer);
        var present = answer.json().at(pointer);
        var converted = subject.fields().convert(address.list() + address.relative(), typed, present);
        var value = converted.orElse(typed);
        if (pointer.isEmpty() && !(value.isArray() && present.isArray())) {
            throw new SwarmException(ErrorCode.INVALID,
                    "name the field of " + subject.item() + " that is to be corrected");
        }
        if (hasSameParts(value, present)) {
            // A cell with JSON gives a correction for each value that differs, so the rest still comes from the model.
            parts(value, pointer).forEach((inner, part) -> {
                if (!Answers.same(part, answer.json().at(inner))) {
                    correct(inner, part);
                }
            });
            return;
        }
        if (converted.isEmpty()) {
            tally.misfit(subject.item(), CheckWarning.name(pointer), value);
        }
        var values = draft(address).values;
        var old = values.get(address.relative());
        if (old != null && Answers.same(old.value(), value)) {
            return;
        }
        if (value.isContainerNode() || present.isContainerNode()) {
            var _ = forgetInside(pointer);
        }
        var was = modelValue(pointer);
        draft(address).values.put(address.relative(), new Correction.Value(value,
                was.isMissingNode() ? NullNode.getInstance() : was, !Answers.same(value, was), now, ""));
        tally.corrected(subject.content() + pointer);
        if (value.isContainerNode() || present.isContainerNode()) {
            refresh();
        }
    }

    private static boolean hasSameParts(JsonNode one, JsonNode other) {
        return one.isContainerNode() && one.getNodeType() == other.getNodeType() && !one.isEmpty()
                && parts(one, "").keySet().equals(parts(other, "").keySet());
    }

    private static Map<String, JsonNode> parts(JsonNode container, String pointer) {
        var parts = new TreeMap<String, JsonNode>();
        container.forEachEntry((field, part) -> parts.put(Answers.child(pointer, field), part));
        for (int at = 0; container.isArray() && at < container.size(); at++) {
            parts.put(pointer + "/" + at, container.get(at));
        }
        return parts;
    }

    private JsonNode modelValue(String pointer) {
        var applied = answer.applied().get(pointer);
        return applied == null ? answer.json().at(pointer) : applied.was();
    }

    private void confirmAll(String pointer, Set<String> items) {
        var present = answer.json().at(pointer);
        if (present.isContainerNode() && !present.isEmpty()) {
            parts(present, pointer).keySet().forEach(part -> confirmAll(part, items));
            return;
        }
        var address = address(pointer);
        var draft = draft(address);
        // An empty list is not kept as a value, because that would hide the elements of a later answer.
        boolean isNew = !present.isContainerNode() && !draft.values.containsKey(address.relative());
        if (isNew) {
            var value = present.isMissingNode() ? NullNode.getInstance() : present;
            draft.values.put(address.relative(), new Correction.Value(value, value, false, now, ""));
        }
        // A confirmation accepts a sum only if no number was changed afterwards, so it can be given again.
        var old = draft.values.get(address.relative());
        if (old != null && !old.changed() && old.time().isBefore(lastChange)) {
            draft.values.put(address.relative(), new Correction.Value(old.value(), old.was(), false, now, old.place()));
            isNew = true;
        }
        if (isNew || !draft.confirmed) {
            tally.confirmed(subject.content(), address.row());
        }
        if (!draft.confirmed) {
            draft.copies.clear();
        }
        draft.copies.addAll(items);
        draft.confirmed = true;
    }

    private void undo(String pointer) {
        boolean isContainer = answer.json().at(pointer).isContainerNode();
        if (isContainer) {
            forgetInside(pointer).forEach(value -> tally.undone(subject.content() + value));
        }
        var address = address(pointer);
        var draft = draft(address);
        if (draft.values.remove(address.relative()) != null) {
            tally.undone(subject.content() + pointer);
        }
        draft.confirmed = false;
        if (pointer.isEmpty()) {
            var lost = new HashSet<>(answer.lost());
            lost.forEach(one -> one.values().keySet().forEach(value -> tally.undone(one.id(value))));
            corrections = corrections.stream().filter(one -> !lost.contains(one)).toList();
        }
        hasUndone = true;
    }

    /** Removes the corrections of a value, and of all values inside it. Returns their pointers. */
    private List<String> forgetInside(String pointer) {
        var forgotten = new ArrayList<String>();
        var rows = new HashSet<>(answer.placed().keySet());
        rows.addAll(drafts.keySet());
        var own = address(pointer).row();
        for (var row : rows) {
            if (row.equals(own) || Answers.isWithin(row, pointer)) {
                var draft = draft(address(row));
                draft.values.keySet()
                        .removeIf(
                                relative -> Answers.isWithin(row + relative, pointer) && forgotten.add(row + relative));
                draft.confirmed &= row.equals(own);
            }
        }
        return forgotten;
    }

    private void refresh() {
        hasUndone = false;
        if (!drafts.isEmpty()) {
            corrections = corrections();
            drafts.clear();
            answer = new CorrectedAnswer(subject.model(), corrections, subject.fields());
        }
    }

    private Draft draft(Address address) {
        return drafts.computeIfAbsent(address.row(), row -> {
            var draft = new Draft(address.list());
            var old = answer.placed().get(row);
            if (old != null) {
                draft.values.putAll(old.values());
                draft.confirmed = old.confirmed();
                draft.copies.addAll(old.copies());
            }
            return draft;
        });
    }

    private Address address(String pointer) {
        if (!pointer.isEmpty() && !pointer.startsWith("/")) {
            throw new SwarmException(ErrorCode.INVALID, pointer + " is no JSON pointer, which begins with a slash");
        }
        var address = new Address("", "", pointer);
        var value = answer.json();
        var path = new StringBuilder();
        for (int from = 0; from < pointer.length();) {
            int end = Answers.endOfStep(pointer, from);
            var step = pointer.substring(from, end);
            path.append(value.isArray() ? "/*" : step);
            if (value.isArray()) {
                address = new Address(pointer.substring(0, end), path.toString(), pointer.substring(end));
            }
            value = value.at(step);
            from = end;
        }
        return address;
    }
}
