package io.claudeflow.swarm.client.logs;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a task's logs from its hive-mind. It connects at the first page, so that a failure to connect is a failure of that page. */
public final class StoredLogs implements TaskLog.Source, AutoCloseable {
    private final KubeApi api;
    private final NamedTask.Lookup task;
    private @Nullable HivemindClient hivemind;
    private String path = "";

    public StoredLogs(KubeApi api, NamedTask.Lookup task) {
        this.api = api;
        this.task = task;
    }

    @Override
    public JsonNode page(Map<String, String> query) throws InterruptedException {
        if (hivemind == null) {
            var named = task.get();
            path = named.path() + "/logs";
            hivemind = Services.hivemind(api, named.swarm());
        }
        return hivemind.get(path + KubeApi.query(query));
    }

    @Override
    public void close() {
        if (hivemind != null) {
            hivemind.close();
        }
    }
}
