package io.claudeflow.swarm.workspace.secret;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings that are secrets because of their place: the data of a Kubernetes Secret, and the tokens that Composer keeps for each host. */
final class SecretSections {
    /** A reference to a Secret has such a field too, but deeper in its document. */
    private static final Pattern KIND = Pattern.compile("(?m)^(?:kind: [\"']?Secret[\"']?\\h*+(?:#.*)?$"
            + "|(?: {2}| {4})\"kind\": \"Secret\"|\\{[^{\\n]{0,40}kind\"?: ?\"?Secret\\b)");
    private static final Pattern DOCUMENT = Pattern.compile("(?ms).+?(?:^---|\\z)");
    /** The second group is the indentation of the entries. The section ends at the next field of the manifest. */
    private static final Pattern DATA = Pattern
            .compile("(?ms)^(data|stringData):(?:\\s*+#[^\\n]*+){0,50}+\\s*?^(\\h++)(?=\\S).*?(?=^\\w|\\z)");
    /** The data in braces, as in JSON. */
    private static final Pattern INLINE_DATA = Pattern
            .compile("(?m)(?:^|(?<=[{,] ?)|^ {2,4}(?=\"))\"?(?:data|stringData)\"?:\\s*+"
                    + "\\{(?!\\{)(?:\"[^\"]*+\"|'[^']*+'|[^}\"']++){0,2000}+");
    private static final Pattern INLINE_NAME = Pattern.compile("[{,]\\s*+[\"']?[\\w.-]++[\"']?:\\h*+");
    private static final Pattern TOKENS = Pattern
            .compile("\"(?:github-oauth|gitlab-oauth|gitlab-token|bearer)\"\\s*+:\\s*+\\{[^}]*+");
    private static final Pattern HOST = Pattern.compile("\"[\\w-]++\\.[\\w.:-]++\"\\s*+:\\s*+(?=\")");
    private static final Pattern BASE64 = Pattern
            .compile("(?:[A-Za-z0-9+/]{4}){1,1000}+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?");

    private SecretSections() {}

    static boolean hasManifest(String text) {
        return text.contains("Secret") && KIND.matcher(text).find();
    }

    /** Returns the names of those settings. Each match ends where its value begins. */
    static List<MatchResult> names(String text) {
        var names = new ArrayList<MatchResult>();
        TOKENS.matcher(text).results().flatMap(section -> within(section, HOST, text)).forEach(names::add);
        if (hasManifest(text)) {
            DOCUMENT.matcher(text)
                    .results()
                    .filter(document -> hasManifest(document.group()))
                    .flatMap(document -> Stream.concat(namesInBlocks(document, text),
                            within(document, INLINE_DATA, text).flatMap(data -> within(data, INLINE_NAME, text))))
                    .forEach(names::add);
        }
        return names;
    }

    private static Stream<MatchResult> namesInBlocks(MatchResult document, String text) {
        return within(document, DATA, text).flatMap(data -> within(data,
                Pattern.compile("(?<=\\n" + data.group(2) + ")[\"']?[\\w.-]++[\"']?:\\h*+"), text));
    }

    /** Returns the value, and the text that it encodes in Base64. A template has no secret yet. */
    static Stream<String> forms(String value) {
        if (value.contains("{{") || value.contains("${")) {
            return Stream.empty();
        }
        var decoded = BASE64.matcher(value).matches()
                ? new String(Base64.getDecoder().decode(value), StandardCharsets.ISO_8859_1).strip()
                : "";
        return decoded.matches("[ -~]++") ? Stream.of(value, decoded) : Stream.of(value);
    }

    private static Stream<MatchResult> within(MatchResult section, Pattern pattern, String text) {
        return pattern.matcher(text).region(section.start(), section.end()).results();
    }
}
