package io.claudeflow.swarm.agent.executor.llm;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.executor.EarlierResult;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.llm.ListCalls;
import io.claudeflow.swarm.agent.llm.LongInput;
import io.claudeflow.swarm.agent.llm.LongPages;
import io.claudeflow.swarm.agent.llm.LongPdf;
import io.claudeflow.swarm.agent.llm.LongText;
import io.claudeflow.swarm.agent.llm.NoAnswerException;
import io.claudeflow.swarm.agent.llm.PromptData;
import io.claudeflow.swarm.agent.llm.PromptTooLongException;
import io.claudeflow.swarm.agent.llm.Prompts;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.DocumentReader;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what the first entry of a step's conversation says, and knows which of its data can be read in parts. */
final class StepPrompt {
    /** The room that a prompt leaves for the entries after it. */
    private static final int REPLY_BYTES = 12 << 10;
    private static final String CONTENT = "content of the item";
    private static final String NOTES = "notes on the parts";
    private static final String ON_A_PART = "The data is too long for one request, so this is only one part of it: %s. Do not give the final answer yet."
            + " Write down all that this part contributes to the task, with exact names, values and counts. A later step merges the notes on all"
            + " parts without seeing them. If this part contributes nothing, say only that.";
    private static final String ON_NOTES = "The data was too long for one request, so it was read in parts. The notes above cover all of them, in their"
            + " order. Merge the notes into one answer to the task.";
    private static final String ON_RECOGNIZED_TEXT = "The item's pictures could not be attached. Its content has the text that a program has recognised in them.";

    private final LlmExecutor.Parts parts;
    private final StepRequest request;
    private final LlmWork work;
    private final RunOutput output;
    private final Map<String, String> data;
    private final List<String> instructions;
    private final @Nullable Document document;
    /** The name of the block that is read in parts if the prompt is too long; null: the prompt is cut instead. */
    private final @Nullable String longBlock;
    private final DocumentReader reader;
    /** Pictures that are rendered again can no longer be sent in their earlier form. */
    private Document.@Nullable Attachment rendered;
    private boolean picturesRequired;

    /**
     * Blocks until the item's document is read, and the agent has room for it.
     *
     * @param recognized takes the place of the item's document; null: the model gets the document with its pictures
     */
    StepPrompt(LlmExecutor.Parts parts, StepRequest request, LlmWork work, DocumentReader reader,
            Document.@Nullable Text recognized, RunOutput output) throws IOException {
        this.parts = parts;
        this.request = request;
        this.work = work;
        this.reader = reader;
        this.output = output;
        var files = Objects.requireNonNull(request.inputs().files());
        var results = request.inputs().results();
        var item = files.items().item();
        if (item != null && item.data().size() > MemoryVariables.MAX_VALUE_BYTES) {
            throw new NoAnswerException(
                    "the item has more than 1 MiB, which is too long for a prompt; save it as a file, and use that as the item");
        }
        long otherBytes = request.script().length() + (item == null ? 0 : item.data().size())
                + results.stream().mapToLong(result -> result.value().length()).sum();
        var each = files.items().settings();
        var options = new DocumentReader.Options(Boolean.TRUE.equals(parts.model().takesPdf()),
                Boolean.TRUE.equals(each.raw()), otherBytes);
        document = (recognized == null
                ? PromptFiles.document(work, files, reader, options)
                : Optional.<Document>of(recognized)).map(this::masked).orElse(null);
        data = new LinkedHashMap<>(new TreeMap<>(request.parameters()));
        var splittable = addResults(results, files);
        if (files.step().startsWith(StepKey.PART)) {
            PartData.addTo(data, files, output.mask().and(output.fileSecrets()), parts.model().context());
        }
        // The item comes last, so that providers can cache what all items share.
        if (item != null) {
            data.put(PromptData.ITEM, new String(item.data().bytes(), StandardCharsets.UTF_8));
            splittable.add(PromptData.ITEM);
        }
        if (document != null) {
            data.put(CONTENT, document.text());
            splittable = Set.of(CONTENT);
        }
        boolean cuts = Boolean.TRUE.equals(each.cut())
                || document instanceof Document.Attachment attached && !attached.isPdf();
        longBlock = cuts
                ? null
                : splittable.stream()
                        .max(Comparator.comparingInt((String name) -> block(name).length())
                                .thenComparing(Comparator.naturalOrder()))
                        .orElse(null);
        var task = Stream.concat(Stream.of(request.script()),
                results.stream()
                        .filter(result -> result.variable().equals(AgentVariables.BASELINE))
                        .map(EarlierResult::value))
                .collect(Collectors.joining("\n"));
        instructions = Stream
                .of(PromptFiles.instructions(work, request.fields(), files, task, output).stream(),
                        PromptFiles.instructionsAbove(work, files, request.inputs().borrowed()).stream(),
                        Stream.of(ON_RECOGNIZED_TEXT).filter(_ -> recognized != null))
                .flatMap(lines -> lines)
                .map(request.mask()::on)
                .toList();
    }

    /** Whether a stored prompt has given the model recognised text in the place of pictures. */
    static boolean hasRecognizedText(Entry.Prompt prompt) {
        return prompt.system().contains(ON_RECOGNIZED_TEXT);
    }

    /** Whether pictures are attached to it, and not a PDF or nothing. */
    boolean hasPictures() {
        return document instanceof Document.Pages
                || document instanceof Document.Attachment attached && !attached.isPdf();
    }

    /** Lets a refusal of the pictures end the conversation, also if the model could go on with the document's other text. */
    void requirePictures(boolean required) {
        picturesRequired = required;
        rendered = null;
    }

    /** Returns the names of the blocks with the answers of items. */
    private Set<String> addResults(List<EarlierResult> results, RunFiles files) throws IOException {
        var withItems = new HashSet<String>();
        for (var result : results) {
            var name = result.variable().equals(AgentVariables.EARLIER_CANDIDATES)
                    ? PromptData.EARLIER_CANDIDATES
                    : "result of " + result.file();
            if (result.items().isEmpty()) {
                data.put(name, result.value());
            } else {
                if (result.file().equals("each") && result.items().stream().noneMatch(one -> one.failure().isEmpty())) {
                    throw new NoAnswerException("all items have failed, so there is nothing to combine; the first one: "
                            + result.items().getFirst().failure());
                }
                var answers = ItemAnswers.of(result, files.items());
                data.put("items of " + result.file(), answers.summary());
                data.put(name, answers.text());
                withItems.add(name);
            }
        }
        return withItems;
    }

    private String block(String name) {
        return data.getOrDefault(name, "");
    }

    private Document masked(Document content) {
        return switch (content) {
            case Document.Text(var text) -> new Document.Text(request.mask().on(text));
            case Document.Pages(var name, var digest, var pages) -> new Document.Pages(name, digest,
                    pages.stream()
                            .map(page -> new Document.Page(request.mask().on(page.text()), page.picture(),
                                    page.readable()))
                            .toList());
            case Document.Attachment attached -> attached;
        };
    }

    /** Throws NoAnswerException if no request can hold it. */
    Document.@Nullable Attachment attachment() {
        if (document instanceof Document.Pages pages) {
            var all = new LongPages(pages, reader, picturesRequired);
            try {
                rendered = rendered == null ? (Document.Attachment) all.part(0, all.length()) : rendered;
                return rendered;
            } catch (PromptTooLongException e) {
                throw new NoAnswerException(pages.name() + " is too large for one request, because " + e.getMessage()
                        + "; without each.cut it is read in parts");
            }
        }
        var attached = document instanceof Document.Attachment own ? own : null;
        if (attached != null && !attached.fitsRequest()) {
            throw new NoAnswerException(
                    attached.name() + " is too large for one request; without each.cut it is read in parts");
        }
        return attached;
    }

    /** Null: the prompt has nothing that is read in parts. */
    @Nullable
    LongInput longInput() {
        if (longBlock == null) {
            return null;
        }
        if (document instanceof Document.Pages pages) {
            return new LongPages(pages, reader, picturesRequired);
        }
        return document instanceof Document.Attachment pdf
                ? new LongPdf(pdf, reader)
                : new LongText(block(longBlock),
                        document != null && block(PromptData.ITEM).matches("(?is).*\\.[ct]sv"));
    }

    /** With all its data. */
    Entry.Prompt whole() {
        return of(data);
    }

    /** With other data in the place of the {@link #longInput}. */
    Entry.Prompt with(Document content, boolean notes) {
        var prompt = of(replaced(content, notes));
        return notes ? followedBy(prompt, ON_NOTES) : prompt;
    }

    /** Asks for notes on one part, without tools. */
    Entry.Prompt onPart(Document content, boolean notes, String label) {
        return followedBy(
                Prompts.of(parts.model(), type(), request.script(), replaced(content, notes), null,
                        Prompts.Work.WITHOUT_TOOLS),
                ON_A_PART.formatted(label) + (work.getAnswer().isEmpty()
                        ? ""
                        : " The final answer will have to fit this schema: " + work.getAnswer()));
    }

    /** See {@link ListCalls.Host#prompt}. */
    Entry.Prompt onList(@Nullable Document content, Map<String, String> further, @Nullable JsonNode schema) {
        var blocks = new LinkedHashMap<>(data);
        blocks.putAll(further);
        if (content != null) {
            blocks.putLast(longBlock != null ? longBlock : document != null ? CONTENT : PromptData.ITEM,
                    content.text());
        }
        var plain = Prompts.of(Prompts.repeated(parts.model(), work.getRepetition()), type(), request.script(), blocks,
                schema, Prompts.Work.WITHOUT_TOOLS);
        return PromptFiles.reachesFiles(work) ? plain : withInstructions(plain);
    }

    private Map<String, String> replaced(Document content, boolean notes) {
        var blocks = new LinkedHashMap<>(data);
        var name = Objects.requireNonNull(longBlock);
        if (notes) {
            blocks.remove(name);
        }
        blocks.put(notes ? NOTES : name, content.text());
        return blocks;
    }

    private static Entry.Prompt followedBy(Entry.Prompt prompt, String instruction) {
        return new Entry.Prompt(prompt.api(), prompt.system(), prompt.text() + "\n\n" + instruction, prompt.model());
    }

    private Entry.Prompt of(Map<String, String> blocks) {
        var schema = ParsedSchema.of(work.getAnswer()).given();
        var plain = Prompts.of(Prompts.repeated(parts.model(), work.getRepetition()), type(), request.script(), blocks,
                schema.isMissingNode() ? null : schema, kindOfWork());
        return withInstructions(plain);
    }

    private Prompts.Work kindOfWork() {
        if (!work.getChecked() || !work.getToolsList().contains(BuiltInTools.SHELL)) {
            return work.getToolsCount() > 0 ? Prompts.Work.WITH_TOOLS : Prompts.Work.WITHOUT_TOOLS;
        }
        if (data.containsKey(PartData.FINDINGS)) {
            return Prompts.Work.ON_PART;
        }
        return work.getWideFailure() ? Prompts.Work.ON_WIDE_FAILURE : Prompts.Work.ON_CODE;
    }

    private Entry.Prompt withInstructions(Entry.Prompt plain) {
        var system = Stream.concat(Stream.of(plain.system()), instructions.stream()).collect(Collectors.joining("\n"));
        return new Entry.Prompt(plain.api(), system, plain.text(), plain.model());
    }

    /**
     * A prompt is stored in one entry of the shared memory or, without one, in the checkpoint.
     *
     * @param splits true: it throws PromptTooLongException instead of cutting the prompt
     */
    Entry.Prompt storable(Entry.Prompt prompt, boolean splits) {
        int room = (parts.results() == null ? CheckpointData.MAX_BYTES : MemoryVariables.MAX_VALUE_BYTES) - REPLY_BYTES;
        var stored = PromptData.storable(prompt, room);
        if (!stored.equals(prompt) && splits) {
            throw new PromptTooLongException("the prompt is too long to be stored");
        } else if (!stored.equals(prompt)) {
            output.warn("the parameters and earlier results in the prompt are cut to " + (room >> 10) + " KiB; "
                    + (parts.results() == null
                            ? "with spec.memory, a swarm stores prompts of up to 1 MiB"
                            : "combine them in several steps"));
        }
        return stored;
    }

    /** A warm agent acts as the type that the task asks for. */
    private String type() {
        var own = parts.shellConfig().agentType();
        return own.equals(WarmLabels.TYPE) ? request.environment().getOrDefault(AgentVariables.TYPE, own) : own;
    }
}
