package io.claudeflow.swarm.localswarm.up;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RewrittenRedisFilesTest {
    @Test
    void pathsAreRemovedAndEverythingElseStays(@TempDir Path volume) throws IOException {
        var redis = Files.writeString(volume.resolve("redis.conf"), """
                masterauth "secret"
                aclfile "/old place/pods/memory/root/etc/memory/users.acl"
                replicaof 127.30.1.4 6379
                dir "/old place/volumes/pvc-1"
                """);
        var sentinel = Files.writeString(volume.resolve("sentinel.conf"), """
                dir "/old place/pods/sentinel"
                sentinel current-epoch 1
                """);

        RewrittenRedisFiles.removePaths(volume);

        assertEquals("masterauth \"secret\"\nreplicaof 127.30.1.4 6379\n", Files.readString(redis));
        assertEquals("sentinel current-epoch 1\n", Files.readString(sentinel));
    }
}
