package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Gaps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites what Tika would misread in the converter's copy of an RTF file: it drops the borders of cells and the numbers of clauses, and keeps deleted text. */
final class RichText {
    private static final Pattern DELETED = Pattern.compile("\\\\deleted(?![a-z0])");
    /** The label of a paragraph as Word shows it. Unlike a bullet, it has a digit, a full stop, a bracket or a capital letter. */
    private static final String NUMBER = "(?<!\\\\)\\{\\\\listtext(?:\\\\(?:pard|plain)\\s*+)*+"
            + "(?=(?:\\\\'..|\\\\[a-z]++-?[0-9]*+|[^{}\\\\0-9.)A-Z]){0,99}+[0-9.)A-Z])([^{}]{0,999}?)(?:\\\\tab ?)?}";

    /** A field of Word's older forms, from its beginning to its settings. */
    private static final Pattern FORM_FIELD = Pattern
            .compile(
                    "(?s)\\{\\\\field\\b(?:[^\\\\]++|\\\\(?!field\\b|formfield))*+\\\\formfield\\s*\\{?((?:[^{}]++|\\{[^{}]*+})*+)");
    private static final Pattern LIST_ENTRY = Pattern.compile("\\\\ffl(?![a-z]) ?([^{}]*)");

    private RichText() {}

    static void rewrite(Path file, Findings warnings) throws IOException {
        var source = markHiddenText(showForm(Files.readString(file, StandardCharsets.ISO_8859_1), warnings), warnings)
                .replaceAll(group("deleted"), "")
                .replaceAll(NUMBER, "{{\\\\uc1\\\\u" + (short) MarkdownHandler.OWN_LABEL.charAt(0) + "?}$1{ }}")
                .replaceAll(group("strike"), "{~~}$0{~~}")
                // Tika marks raised text, but the number of a footnote has no text.
                .replaceAll("(?=\\{[^{}]*\\\\chftn\\b)" + group("super"), "{^}$0")
                .replaceAll("\\\\(nest)?cell(?![a-z]) ?", "{ | }")
                .replaceAll("\\\\(nest)?row(?![a-z])", "\\\\par");
        if (DELETED.matcher(source).find()) {
            warnings.accept(
                    Gaps.certain(
                            "the file has tracked changes, and the model may have got deleted text too; accept or reject them"));
        }
        // Tika takes all text before the first paragraph for a part of the header.
        Files.writeString(file,
                source.contains("\\fonttbl")
                        ? source
                        : source.replaceFirst("^\\{(\\\\(rtf|ansi|mac|pc|def|uc)[a-z0-9]*)+ ?", "$0\\\\pard "),
                StandardCharsets.ISO_8859_1);
    }

    private static String markHiddenText(String source, Findings findings) {
        var marked = source.replaceAll(group("v"), "{[hidden: }$0{]}");
        if (marked.length() > source.length()) {
            findings.changed(ReadingChange.UNSHOWN_TEXT);
        }
        return marked;
    }

    private static String showForm(String source, Findings findings) {
        // LibreOffice writes check boxes without their state.
        if (source.contains("FORMCHECKBOX") && !source.contains("\\fftype1")) {
            findings.accept("the file has check boxes, but does not say which are ticked; save its original as .docx");
        }
        return FORM_FIELD.matcher(source).replaceAll(field -> {
            var settings = field.group(1);
            int type = setting(settings, "fftype", 0);
            if (type == 0) {
                return "$0";
            }
            int result = setting(settings, "ffres", FormField.UNSET);
            int state = result == FormField.UNSET ? setting(settings, "ffdefres", 0) : result;
            var entries = LIST_ENTRY.matcher(settings).results().map(entry -> entry.group(1)).toList();
            findings.changed(ReadingChange.FORM_FIELDS);
            return "{"
                    + Matcher.quoteReplacement(type == 1 ? FormField.box(state != 0) : FormField.choice(entries, state))
                    + "}$0";
        });
    }

    private static int setting(String settings, String name, int absent) {
        var value = Pattern.compile("\\\\" + name + "([0-9]{1,5})").matcher(settings);
        return value.find() ? Integer.parseInt(value.group(1)) : absent;
    }

    /** A pair of braces with text in it, whose first commands turn on that format. Word writes each piece of formatted text in this way. */
    private static String group(String format) {
        return "(?<!\\\\)\\{(?=(?:\\\\(?!" + format + "\\b)[a-z]++-?[0-9]*+\\s*+){0,40}+\\\\" + format
                + "\\b)(?![^{}]*\\\\(?:cell|par|row)\\b)[^{}]*+(?<!\\\\)}";
    }
}
