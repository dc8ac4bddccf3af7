package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.workspace.environment.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Writes the AOT cache with which a converter process starts quickly. Its argument is the file to write. The launcher and the build of the images run it
 * with the class path of the agents, and name the file to these in the property {@value ConverterProcess#CACHE_PROPERTY}.
 */
public final class ConverterTraining {
    private static final String MAIN = "io.claudeflow.swarm.documents.convert.TrainingRun";
    /** The launcher runs it at the lowest priority. */
    private static final long TIMEOUT_MINUTES = 20;

    private ConverterTraining() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var folder = Files.createTempDirectory(ConverterProcess.temporaryFolder(), "swarm-converter-");
        var process = ConverterProcess
                .command(MAIN, folder, List.of("-XX:AOTCacheOutput=" + Path.of(arguments[0]).toAbsolutePath()))
                .inheritIO()
                .start();
        try {
            if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
                throw new IOException("the training of the converter has failed");
            }
        } finally {
            process.destroyForcibly();
            FileTrees.remove(folder);
        }
    }
}
