package io.claudeflow.swarm.tables.book;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.claudeflow.swarm.documents.sheet.OwnParts;
import io.claudeflow.swarm.tables.xlsx.NotUpdatableException;
import io.claudeflow.swarm.tables.xlsx.Value;
import io.claudeflow.swarm.tables.xlsx.XlsxFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Keeps {@link Written} in a hidden sheet, because every spreadsheet program saves the cells of a sheet. Its first cell names the format, and the
 * cells below have JSON, with gzip and in base64. So no program changes a value in it, and a checksum shows any damage.
 */
final class WrittenSheet {
    private static final String FORMAT = "The swarm records here what it has written, so that it can keep your changes. Format ";
    private static final String VERSION = "3";
    private static final String VERSION_WITHOUT_RULES = "2";
    /** Format 1 has the values themselves, the names of the items, and the JSON of the elements. */
    private static final String VERSION_WITH_VALUES = "1";
    private static final int CELL_CHARS = 32_000;
    /** In format 1, a value is the letter of its kind, and its text. */
    private static final String LETTERS = "-snbe";
    private static final List<Value.Kind> KINDS = List.of(Value.Kind.EMPTY, Value.Kind.TEXT, Value.Kind.NUMBER,
            Value.Kind.TRUTH, Value.Kind.ERROR);
    private static final int HEAP_PER_BYTE = 2;
    private static final int HEAP_PER_VALUE = 30;

    private WrittenSheet() {}

    /** Throws NotUpdatableException. */
    static Written read(XlsxFile file) {
        if (!file.sheets().contains(OwnParts.RECORD_SHEET)) {
            throw new NotUpdatableException("it has no record of what the swarm has written");
        }
        var lines = file.sheet(OwnParts.RECORD_SHEET).rows().values().stream().map(row -> row.value(0).text()).toList();
        if (lines.isEmpty() || !lines.getFirst().startsWith(FORMAT)) {
            throw damaged(new IOException("the first cell is another"));
        }
        boolean hasValues = lines.getFirst().equals(FORMAT + VERSION_WITH_VALUES);
        boolean hasRules = lines.getFirst().equals(FORMAT + VERSION);
        if (!hasValues && !hasRules && !lines.getFirst().equals(FORMAT + VERSION_WITHOUT_RULES)) {
            throw new NotUpdatableException("it was written by a later release");
        }
        try (var in = counted(file, lines.stream().skip(1).collect(Collectors.joining()))) {
            var reader = reader(file, hasValues);
            var written = hasRules
                    ? reader.readValue(in, Written.class)
                    : new Written(reader.readValue(in, WrittenWithoutRules.class).sheets(), TableRules.NONE);
            // The checksum is at the end.
            in.transferTo(OutputStream.nullOutputStream());
            return written;
        } catch (IOException | IllegalArgumentException e) {
            throw e.getCause() instanceof NotUpdatableException tooLarge ? tooLarge : damaged(e);
        }
    }

    private static NotUpdatableException damaged(Exception cause) {
        return new NotUpdatableException("its sheet " + OwnParts.RECORD_SHEET + " is damaged", cause);
    }

    private static InputStream counted(XlsxFile file, String base64) throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(base64))) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                file.charge((long) HEAP_PER_BYTE * Math.max(0, count));
                return count;
            }
        };
    }

    static void write(Written written, XlsxFile file) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            new ObjectMapper()
                    .registerModule(new SimpleModule().addSerializer(Digest.class, ToStringSerializer.instance))
                    .writeValue(out, written);
        }
        var text = Base64.getEncoder().encodeToString(bytes.toByteArray());
        var lines = new ArrayList<>(List.of(FORMAT + VERSION));
        for (int at = 0; at < text.length(); at += CELL_CHARS) {
            lines.add(text.substring(at, Math.min(text.length(), at + CELL_CHARS)));
        }
        var sheet = file.sheets().contains(OwnParts.RECORD_SHEET)
                ? file.sheet(OwnParts.RECORD_SHEET)
                : file.addSheet(OwnParts.RECORD_SHEET, true);
        sheet.replaceAll(lines);
    }

    private static ObjectMapper reader(XlsxFile file, boolean hasValues) {
        var module = new SimpleModule().addDeserializer(Digest.class, new JsonDeserializer<>() {
            @Override
            public Digest deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                file.charge(HEAP_PER_VALUE);
                var code = parser.getText();
                return hasValues
                        ? Digest.of(new Value(KINDS.get(LETTERS.indexOf(code.charAt(0))), code.substring(1)))
                        : Digest.parse(code);
            }
        });
        if (hasValues) {
            module.addDeserializer(Subject.class, new JsonDeserializer<>() {
                @Override
                public Subject deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                    var old = context.readValue(parser, SubjectWithValues.class);
                    return new Subject(old.content(), Subject.digests(old.element()), old.occurrences());
                }
            });
        }
        return new ObjectMapper().registerModule(module)
                .disable(JsonParser.Feature.AUTO_CLOSE_SOURCE)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
    }

    private record WrittenWithoutRules(List<Written.Sheet> sheets) {}

    private record SubjectWithValues(String item, String content, String element, List<Integer> occurrences) {}
}
