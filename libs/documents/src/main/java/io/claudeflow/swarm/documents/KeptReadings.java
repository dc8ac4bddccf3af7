package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Port: keeps what a converter has read in a file, so that no later step has to convert that file again. Its methods block. */
public interface KeptReadings {
    KeptReadings NONE = new KeptReadings() {
        @Override
        public Optional<Reading> find(String name, FileVersion file) {
            return Optional.empty();
        }

        @Override
        public void keep(String name, FileVersion file, Reading reading) {
            // Every step converts its file.
        }
    };

    /** A longer text is not kept. It leaves room for the escapes of JSON in an entry of the shared memory. */
    int MAX_TEXT_BYTES = 768 << 10;

    /**
     * The result of {@link Conversion.Job#SECTIONS}, without the pictures. Only the code that has written its JSON reads it again.
     *
     * @param sections the spans of their texts are in the UTF-8 form of {@code text}
     */
    record Reading(List<Conversion.Section> sections, List<String> warnings, String text) {}

    /** @param name the file's name; empty: the reading does not depend on it */
    Optional<Reading> find(String name, FileVersion file) throws IOException;

    /** The reading may be dropped. */
    void keep(String name, FileVersion file, Reading reading) throws IOException;
}
