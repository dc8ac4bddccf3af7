package io.claudeflow.swarm.workspace.files;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.eclipse.jgit.util.io.CountingOutputStream;

/** The beginning of a patch, and the size of the whole. */
public record PatchHead(String text, long bytes) {
    public static PatchHead of(Changes changes, int maxBytes) throws IOException {
        var head = new ByteArrayOutputStream();
        var counted = new CountingOutputStream(new OutputStream() {
            @Override
            public void write(int value) {
                if (head.size() < maxBytes) {
                    head.write(value);
                }
            }
        });
        new PatchWriter(counted, "").write(changes);
        return new PatchHead(head.toString(StandardCharsets.UTF_8), counted.getCount());
    }
}
