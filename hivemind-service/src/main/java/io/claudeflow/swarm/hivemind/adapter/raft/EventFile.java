package io.claudeflow.swarm.hivemind.adapter.raft;

import com.fasterxml.jackson.databind.DeserializationFeature;
import io.claudeflow.swarm.hivemind.events.EventLog;
import io.claudeflow.swarm.kit.bus.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica's recent events while it is stopped, as compressed JSON. A snapshot has no events, so without this file every restart
 * would forget them. The file is only a cache: if it is missing, damaged or older than the snapshot, the events begin at the snapshot.
 */
final class EventFile {
    /** The number in the name is the format. */
    static final String NAME = "events-1.json.gz";

    private static final Logger LOG = LoggerFactory.getLogger(EventFile.class);

    private final Path file;

    EventFile(Path volume) {
        file = volume.resolve(NAME);
    }

    void readInto(EventLog log) {
        if (!Files.exists(file)) {
            return;
        }
        try (var in = new GZIPInputStream(Files.newInputStream(file))) {
            var content = Json.MAPPER.readerFor(EventLog.Content.class)
                    // Reading to the end also compares the checksum.
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).<EventLog.Content>readValue(in);
            log.restore(content);
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("file", file).setCause(e).log("the events from before the restart cannot be read");
        }
    }

    void write(EventLog log) {
        try (var out = new GZIPOutputStream(Files.newOutputStream(file))) {
            Json.MAPPER.writeValue(out, log.content());
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("file", file).setCause(e).log("the recent events cannot be kept");
        }
    }
}
