package io.claudeflow.swarm.agent.executor.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.documents.DocumentReader;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.KeptWarnings;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.learn.ItemText;
import io.claudeflow.swarm.documents.source.CheckWarning;
import io.claudeflow.swarm.documents.source.Lookup;
import io.claudeflow.swarm.documents.source.RepeatedRows;
import io.claudeflow.swarm.documents.source.SeveralDocuments;
import io.claudeflow.swarm.mesh.memory.StoredText;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks the values of an item's answer up in its document, its row or its text. Blocks. */
record StepSources(RunFiles files, DocumentReader reader, boolean takesPdf, RunOutput output) {
    /** Whether the step is an item of a task with each.sources. */
    boolean wanted() {
        return files.items().isItem() && Boolean.TRUE.equals(files.items().settings().sources());
    }

    /**
     * Unless sources are {@link #wanted}, it only warns of the doubts.
     *
     * @param schema the JSON Schema of the answer; empty: it has none
     */
    void lookUp(String answer, String schema, Doubts doubts) throws IOException {
        if (wanted()) {
            var noun = files.base().containsKey(path()) ? "document" : row().isPresent() ? "row" : "item";
            // The lookup reads the document, and so may add to the gaps.
            var verdict = verdict(parsed(answer), parsedSchema(schema), noun)
                    .with(gaps(answer).and(doubts.masked(output.mask()::on)), noun);
            output.sources(verdict.sources().withContent(content()), verdict.warning());
            return;
        }
        var all = files.items().isItem() ? gaps(answer).and(doubts) : doubts;
        if (!all.isEmpty()) {
            output.warn(CheckWarning.of(all.ofItem(), all.ofValues(), List.of(), ""));
        }
    }

    /** Turns the step's warnings about what the model did not get into doubts. */
    private Doubts gaps(String answer) {
        var value = parsed(answer);
        return new Doubts(
                output.takeWarnings(
                        warning -> Gaps.castsDoubt(warning, value) || KeptWarnings.saysItemWasNotRead(warning))
                        .stream()
                        .map(Gaps::reason)
                        .toList(),
                Map.of());
    }

    /**
     * Returns nothing for a step that is no item, for a row, and for a file whose text cannot be read. The task's secrets are masked. It holds
     * document memory as {@link DocumentReader#passages} does.
     */
    List<Passage> readablePassages() {
        try {
            return files.items().isItem() && row().isEmpty() ? passages() : List.of();
        } catch (IOException e) {
            // The lookup reports that the item was not checked.
            return List.of();
        }
    }

    private static JsonNode parsed(String answer) {
        return JsonValues.parse(answer).orElse(TextNode.valueOf(answer));
    }

    private static JsonNode parsedSchema(String schema) {
        return JsonValues.parse(schema).orElse(MissingNode.getInstance());
    }

    private String content() throws IOException {
        return files.base().getOrDefault(path(), Objects.requireNonNull(files.items().item()).data()).digest();
    }

    private SourceVerdict verdict(JsonNode answer, JsonNode schema, String noun) throws IOException {
        var row = row();
        if (row.isPresent()) {
            return SourceVerdict.of(Lookup.inRow(answer, schema, row.get(), output.mask()::on), noun, false);
        }
        List<Passage> passages;
        try {
            passages = passages();
        } catch (IOException e) {
            // The model has answered, with a shell or from the file itself, and that answer is paid for.
            return SourceVerdict.notChecked(String.valueOf(e.getMessage()));
        }
        output.text(content(), ItemText.of(passages, StoredText.MAX_BYTES));
        var ofText = new Doubts(Stream
                .of(SeveralDocuments.doubt(answer, schema, passages), RepeatedRows.doubt(answer, schema, passages))
                .flatMap(Optional::stream)
                .toList(), Map.of());
        return SourceVerdict
                .of(Lookup.inDocument(answer, schema, passages), noun, passages.stream().anyMatch(Passage::picture))
                .with(ofText, noun);
    }

    private String path() throws IOException {
        return Objects.toString(Objects.requireNonNull(files.items().item()).text(), "");
    }

    private String text() throws IOException {
        return new String(Objects.requireNonNull(files.items().item()).data().bytes(), StandardCharsets.UTF_8);
    }

    private Optional<JsonNode> row() throws IOException {
        return files.base().containsKey(path())
                ? Optional.empty()
                : JsonValues.parse(text()).filter(JsonNode::isObject);
    }

    /** The whole text is masked first, because an excerpt may end inside a secret. */
    private List<Passage> passages() throws IOException {
        var file = files.base().get(path());
        var options = new DocumentReader.Options(takesPdf, Boolean.TRUE.equals(files.items().settings().raw()), 0);
        var passages = file == null
                ? List.of(new Passage("", 0, text(), false))
                : reader.passages(path(), file, options);
        var mask = output.mask();
        return passages.stream()
                .map(one -> new Passage(mask.on(one.file()), one.page(), mask.on(one.text()), one.picture()))
                .toList();
    }
}
