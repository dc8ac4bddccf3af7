package io.claudeflow.swarm.agent.executor.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.agent.llm.RowRequest;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.recognition.ItemPictures;
import io.claudeflow.swarm.agent.recognition.PictureText;
import io.claudeflow.swarm.agent.recognition.RecognizedDocument;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.DocumentKind;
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
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks the values of an item's answer up in its document, its row or its text. Blocks. */
record StepSources(RunFiles files, DocumentReader reader, boolean takesPdf, ItemPictures recognition,
        RunOutput output) {
    private static final String GOT_TEXT = "there is no second reading; choose a model that takes pictures";
    private static final int MIN_BYTES_TO_KEEP = 1 << 10;

    /** Whether the step is an item of a task with each.sources. */
    boolean wanted() {
        return files.items().isItem() && Boolean.TRUE.equals(files.items().settings().sources());
    }

    /** Lets the recognition of the item's scans run beside the model's call. */
    void beginRecognition() {
        try {
            if (wanted() && recognition.hasService() && pictures().needsScans()) {
                recognition.begin(pictures().scans());
            }
        } catch (IOException e) {
            // The lookup reports that the item was not checked.
        }
    }

    boolean hasScans() {
        try {
            return !pictures().scans().isEmpty();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** The item's document for a model that takes no pictures. Empty: a scan was not read. */
    Optional<Document.Text> recognizedText() throws IOException {
        var document = pictures().withScans(passages());
        document.unread().ifPresent(unread -> output.say("a picture was not read: " + unread.reason()));
        return document.unread().isPresent()
                ? Optional.empty()
                : Optional
                        .of(reader.asText(path(), Objects.requireNonNull(files.base().get(path())), document.pages()));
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
            var verdict = verdict(answer, schema, noun)
                    .with(gaps(answer).and(doubts.masked(output.mask()::on)), noun);
            output.sources(verdict.sources().withContent(content()), verdict.warning());
            return;
        }
        var all = files.items().isItem() ? gaps(answer).and(doubts) : doubts;
        if (!all.isEmpty()) {
            output.warn(CheckWarning.of(all.ofItem(), all.ofValues(), List.of(), ""));
        }
    }

    /** Reports that the step was cancelled before its answer was looked up. */
    void reportNotChecked(Doubts doubts) throws IOException {
        var verdict = SourceVerdict.notChecked("the job was stopped before the picture was read")
                .with(doubts.masked(output.mask()::on), "document");
        output.sources(verdict.sources().withContent(content()), verdict.warning());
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

    private String content() throws IOException {
        return files.base().getOrDefault(path(), Objects.requireNonNull(files.items().item()).data()).digest();
    }

    private SourceVerdict verdict(String answer, String schema, String noun) throws IOException {
        var row = row();
        if (row.isPresent()) {
            return SourceVerdict.of(
                    Lookup.inRow(parsed(answer), ParsedSchema.of(schema).given(), row.get(), output.mask()::on),
                    noun, null);
        }
        List<Passage> passages;
        StepPictures pictures;
        try {
            passages = passages();
            pictures = pictures();
        } catch (IOException e) {
            // The model has answered, with a shell or from the file itself, and that answer is paid for.
            return SourceVerdict.notChecked(String.valueOf(e.getMessage()));
        }
        var file = fileWithKeptVerdicts(pictures);
        if (file == null) {
            return ofDocument(parsed(answer), ParsedSchema.of(schema), passages, pictures, noun);
        }
        var subject = "verdict on " + List.of(options(), recognition.readerVersion(),
                output.hasWarning(KeptWarnings.GOT_RECOGNIZED_TEXT), path().length(), answer.length()) + path() + answer
                + schema;
        var readings = files.items().readings();
        var kept = files.items().isReused()
                ? readings.find(subject, file, SourceVerdict.class)
                : Optional.<SourceVerdict>empty();
        if (kept.isPresent()) {
            output.text(content(), ItemText.of(passages, StoredText.MAX_BYTES));
            return kept.get();
        }
        var verdict = ofDocument(parsed(answer), ParsedSchema.of(schema), passages, pictures, noun);
        if (recognition.isSettled()) {
            readings.keepValue(subject, file, verdict);
        }
        return verdict;
    }

    /** Null: each step looks the values up itself. Secrets and the texts of scans change the passages, and a short text is quickly searched. */
    private @Nullable FileVersion fileWithKeptVerdicts(StepPictures pictures) throws IOException {
        var file = files.base().get(path());
        return file != null && file.size() >= MIN_BYTES_TO_KEEP && files.items().keepsReadings()
                && output.mask().isEmpty() && pictures.scans().isEmpty() ? file : null;
    }

    private SourceVerdict ofDocument(JsonNode answer, ParsedSchema parsed, List<Passage> passages,
            StepPictures pictures,
            String noun) throws IOException {
        var schema = parsed.given();
        boolean readsScans = pictures.needsScans() || !pictures.scans().isEmpty()
                && !Lookup.inDocument(answer, schema, passages).missing().isEmpty();
        var document = readsScans ? pictures.withScans(passages) : RecognizedDocument.of(passages, Map.of());
        // The first text of an item is never replaced, so it must not lack a page that the next run will read.
        if (document.unread().filter(PictureText.Unread::passing).isEmpty()) {
            output.text(content(), ItemText.of(document.all(), StoredText.MAX_BYTES));
        }
        var ofText = Stream
                .of(SeveralDocuments.doubt(answer, schema, document.pages()).stream(),
                        RepeatedRows.doubt(answer, schema, document.pages()).stream(),
                        RowRequest.doubtsInScans(answer, parsed.lists(), document.pages()).stream(),
                        pictures.doubtOfEmptyValue(answer, passages).stream())
                .flatMap(doubts -> doubts)
                .toList();
        var verdict = output.hasWarning(KeptWarnings.GOT_RECOGNIZED_TEXT)
                ? SourceVerdict.of(Lookup.inDocument(answer, schema, passages), noun, GOT_TEXT)
                : ofValues(answer, schema, document, pictures, noun);
        return verdict.with(new Doubts(ofText, Map.of()), noun);
    }

    private static SourceVerdict ofValues(JsonNode answer, JsonNode schema, RecognizedDocument document,
            StepPictures pictures, String noun) {
        var lookup = Lookup.inDocument(answer, schema, document.all());
        var missing = lookup.missing().stream().map(answer::at).toList();
        var withInsets = pictures.withInsets(document, missing);
        if (withInsets.further().size() > document.further().size()) {
            lookup = Lookup.inDocument(answer, schema, withInsets.all());
        }
        return SourceVerdict.of(lookup, noun,
                document.reasonNotToMark(lookup.missing().stream().map(answer::at).map(JsonNode::asText).toList())
                        .orElse(null));
    }

    private StepPictures pictures() throws IOException {
        var file = files.items().item() == null ? null : files.base().get(path());
        return new StepPictures(file == null ? List.of() : reader.pictures(path(), file, options()), recognition::read,
                file != null && DocumentKind.of(path(), file) == DocumentKind.PDF, takesPdf);
    }

    private DocumentReader.Options options() {
        return new DocumentReader.Options(takesPdf, Boolean.TRUE.equals(files.items().settings().raw()), 0);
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
        var passages = file == null
                ? List.of(new Passage("", 0, text(), false))
                : reader.passages(path(), file, options());
        var mask = output.mask();
        return passages.stream()
                .map(one -> new Passage(mask.on(one.file()), one.page(), mask.on(one.text()), one.picture()))
                .toList();
    }
}
