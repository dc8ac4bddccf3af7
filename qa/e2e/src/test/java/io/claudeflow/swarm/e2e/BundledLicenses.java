package io.claudeflow.swarm.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Compares the jars of an unpacked package with its folder {@code licenses}. */
final class BundledLicenses {
    private static final Pattern LINE = Pattern.compile("(?m)^([^ :\\n]+):([^ :]+):([^ :]+) \\(([^)]+)\\)");
    private static final Pattern LEGAL_FILE = Pattern.compile("(?i)(.*/)?(LICENSE|NOTICE)(\\.txt|\\.md)?|about\\.html");
    private static final Pattern NATIVE_CODE = Pattern.compile(".*\\.(so|dll|dylib|jnilib|exe)");

    private final Path lib;
    private final Path licenses;
    private final List<Library> libraries;

    /** @param name the artifact and its version, with which the names of its jars begin */
    private record Library(String group, String name, List<String> choices) {
        /** The text of these licences is incomplete without the library's own copyright notice. */
        boolean needsCopyright() {
            return choices.stream().allMatch(license -> license.equals("MIT") || license.startsWith("BSD-"));
        }
    }

    BundledLicenses(Path home) throws IOException {
        lib = home.resolve("lib");
        licenses = home.resolve("licenses");
        libraries = LINE.matcher(Files.readString(licenses.resolve("THIRD-PARTY.txt")))
                .results()
                .map(line -> new Library(line.group(1), line.group(2) + "-" + line.group(3),
                        List.of(line.group(4).split(" OR "))))
                .toList();
    }

    /** Says for each jar of another project what the package lacks. */
    List<String> gaps() throws IOException {
        var gaps = new ArrayList<String>();
        try (var jars = Files.newDirectoryStream(lib, "*.jar")) {
            for (var jar : jars) {
                var name = lib.relativize(jar).toString();
                try (var zip = new ZipFile(jar.toFile())) {
                    gap(name, zip.stream().map(ZipEntry::getName).toList()).ifPresent(gap -> gaps.add(name + gap));
                }
            }
        }
        return gaps;
    }

    private Optional<String> gap(String jar, List<String> entries) {
        if (entries.stream().anyMatch(entry -> entry.startsWith("META-INF/maven/io.claudeflow.swarm/"))) {
            return Optional.empty();
        }
        var library = libraries.stream()
                .filter(listed -> jar.equals(listed.name() + ".jar") || jar.startsWith(listed.name() + "-"))
                .findAny()
                .orElse(null);
        if (library == null) {
            return Optional.of(" is not in THIRD-PARTY.txt");
        }
        if (library.choices().stream().noneMatch(id -> Files.exists(licenses.resolve("texts/" + id + ".txt")))) {
            return Optional.of(" needs the text of one of " + library.choices() + " in config/licenses/texts");
        }
        var legalFiles = entries.stream().filter(LEGAL_FILE.asMatchPredicate()).toList();
        boolean needsNotice = library.needsCopyright() || entries.stream().anyMatch(NATIVE_CODE.asMatchPredicate());
        if (needsNotice && legalFiles.isEmpty() && !hasNotice(library.group())) {
            return Optional.of(" needs its copyright notices in config/licenses/notices/" + library.group() + ".txt");
        }
        return legalFiles.stream()
                .filter(file -> !Files.exists(licenses.resolve("jars").resolve(library.name()).resolve(file)))
                .findAny()
                .map(file -> " has the file " + file + ", which is not in licenses/jars");
    }

    /** A notice also covers the groups whose names begin with that of its own. */
    private boolean hasNotice(String group) {
        return Files.exists(licenses.resolve("notices/" + group + ".txt"))
                || group.contains(".") && hasNotice(group.substring(0, group.lastIndexOf('.')));
    }
}
