package io.claudeflow.swarm.checks;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Knows the folders in which {@link KeptLogs} looks: the {@code @TempDir}s of each test, and the folder that the system property
 * {@value #SHARED} names, for servers that have no {@code @TempDir} or outlive a test.
 */
public final class TestFolders implements LauncherSessionListener, TempDirFactory {
    private static final String SHARED = "test.folder";
    /** The id of the test or class that has each folder. */
    private static final Map<Path, String> OWNERS = new ConcurrentHashMap<>();

    private Path made = Path.of("");

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        try {
            made = Files.createTempDirectory("t");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.setProperty(SHARED, made.toString());
        System.setProperty("junit.jupiter.tempdir.factory.default", TestFolders.class.getName());
        System.setProperty("junit.jupiter.extensions.autodetection.enabled", "true");
        System.setProperty("junit.jupiter.extensions.autodetection.include", KeptLogs.class.getName());
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        try (var tree = Files.walk(made)) {
            tree.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException | UncheckedIOException e) {
            System.err.println(made + " is not deleted: " + e);
        }
    }

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
        made = Files.createTempDirectory("junit-");
        OWNERS.put(made, context.getUniqueId());
        return made;
    }

    @Override
    public void close() {
        OWNERS.remove(made);
    }

    /** The folders of a test, and of the classes around it. */
    static List<Path> of(ExtensionContext test) {
        return OWNERS.entrySet()
                .stream()
                .filter(owner -> test.getUniqueId().startsWith(owner.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    static Path shared() {
        return Path.of(System.getProperty(SHARED));
    }
}
