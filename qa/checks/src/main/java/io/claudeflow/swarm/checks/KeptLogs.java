package io.claudeflow.swarm.checks;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Copies the logs of every test that fails to {@code target/failure-reports}, before the test cleans up: the log files in its
 * {@link TestFolders}, and those of the real cluster's pods if there is one.
 */
public final class KeptLogs
        implements
            BeforeAllCallback,
            TestExecutionExceptionHandler,
            LifecycleMethodExecutionExceptionHandler {
    private static final Pattern LOG = Pattern.compile(".*\\.log(\\.\\d+)?|log\\.txt");
    /** Of a longer file, the end is kept. */
    private static final long MAX_BYTES = 8 << 20;
    private static final Duration CLUSTER_LIMIT = Duration.ofMinutes(3);
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(KeptLogs.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        context.getStore(STORE).put(Instant.class, Instant.now());
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw keep(context, failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw keep(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw keep(context, failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw keep(context, failure);
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw keep(context, failure);
    }

    private static Throwable keep(ExtensionContext test, Throwable failure) {
        if (failure.getClass().getSimpleName().equals("TestAbortedException")) {
            return failure;
        }
        var name = test.getRequiredTestClass().getSimpleName()
                + test.getTestMethod().map(method -> "." + method.getName()).orElse("");
        var kept = Path.of("target", "failure-reports", name + "-" + System.currentTimeMillis()).toAbsolutePath();
        // A test that has run out of time was interrupted, which would close every channel.
        boolean interrupted = Thread.interrupted();
        try {
            for (var folder : TestFolders.of(test)) {
                copy(folder, kept.resolve(folder.getFileName()), Instant.MIN);
            }
            copy(TestFolders.shared(), kept.resolve("shared"),
                    test.getStore(STORE).getOrDefault(Instant.class, Instant.class, Instant.MIN));
            copyFromCluster(kept.resolve("cluster"));
        } catch (IOException | InterruptedException e) {
            failure.addSuppressed(new IOException("not all logs of the test are kept", e));
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (Files.exists(kept)) {
            System.err.println("The logs of " + name + " are kept in " + kept);
        }
        return failure;
    }

    private static void copy(Path from, Path to, Instant changedSince) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && LOG.matcher(file.getFileName().toString()).matches()
                        && !attributes.lastModifiedTime().toInstant().isBefore(changedSince)) {
                    var target = to.resolve(from.relativize(file));
                    try (var log = Files.newInputStream(file)) {
                        log.skipNBytes(Math.max(0, attributes.size() - MAX_BYTES));
                        Files.createDirectories(target.getParent());
                        Files.copy(log, target);
                    } catch (IOException e) {
                        System.err.println(file + " is not kept: " + e);
                    }
                }
                return FileVisitResult.CONTINUE;
            }

            /** Servers that still run delete files meanwhile. */
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static void copyFromCluster(Path to) throws IOException, InterruptedException {
        var kubeconfig = System.getenv("SWARM_TEST_CLUSTER");
        var repository = System.getProperty("repository.root");
        if (kubeconfig != null && repository != null) {
            Files.createDirectories(to);
            var script = new ProcessBuilder(repository + "/qa/kube/logs", kubeconfig, to.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(to.resolve("errors.txt").toFile())
                    .start();
            if (!script.waitFor(CLUSTER_LIMIT)) {
                script.destroy();
                throw new IOException("the cluster has not given its logs within " + CLUSTER_LIMIT);
            }
        }
    }
}
