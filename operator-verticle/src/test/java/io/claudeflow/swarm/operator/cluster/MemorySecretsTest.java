package io.claudeflow.swarm.operator.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.claudeflow.swarm.operator.TestSwarm;
import io.claudeflow.swarm.operator.cluster.resources.MemoryObjects;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MemorySecretsTest {
    private final TestSwarm swarm = new TestSwarm("{topology: mesh}");

    @AfterEach
    void close() {
        swarm.close();
    }

    @Test
    void aRenewalThatIsRepeatedSucceeds() {
        var old = swarm.client.resource(new SecretBuilder().withNewMetadata()
                .withNamespace(swarm.namespace)
                .withName("memory")
                .endMetadata()
                .addToStringData(MemoryVariables.PASSWORD, "word")
                .addToStringData(MemoryObjects.USERS, "the users of an older release")
                .build()).create();

        MemorySecrets.renew(old, swarm.client);
        MemorySecrets.renew(old, swarm.client);

        assertEquals(RedisUsers.acl("word"),
                SecretFiles.read(swarm.client.resource(old).require()).get(MemoryObjects.USERS));
    }
}
