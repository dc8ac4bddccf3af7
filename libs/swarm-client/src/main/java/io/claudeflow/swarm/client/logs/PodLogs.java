package io.claudeflow.swarm.client.logs;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Copies pods' logs to the sink. */
public record PodLogs(KubeApi api, LogSink sink) {
    private static final int CHUNK = 1 << 14;
    private static final long LOOK_MILLIS = 500;

    /** Copies one pod's log unchanged. */
    public void copy(String namespace, String pod, LogRequest request) {
        try (var stream = open(namespace, pod, request)) {
            var chunk = new byte[CHUNK];
            for (int read = stream.read(chunk); read >= 0 && !sink.closed(); read = stream.read(chunk)) {
                sink.bytes(chunk, read);
            }
        } catch (IOException e) {
            sink.say("swarm: the log of " + pod + " broke off: " + e.getMessage());
        }
    }

    /** Copies several pods' logs concurrently, each line prefixed with its pod's name. Pods without a log are reported and skipped; when none has one, the first failure is thrown. */
    public void copyAll(String namespace, List<String> pods, LogRequest request) throws InterruptedException {
        var failures = new ConcurrentLinkedQueue<SwarmException>();
        var open = new CountDownLatch(pods.size());
        for (var pod : pods) {
            Thread.ofVirtual().start(() -> {
                try {
                    lines(namespace, pod, request, line -> {
                        sink.line("[" + pod + "] " + line);
                        return !sink.closed();
                    });
                } catch (SwarmException e) {
                    sink.say("swarm: " + pod + ": " + e.getMessage());
                    failures.add(e);
                } finally {
                    open.countDown();
                }
            });
        }
        while (!open.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
            if (sink.closed()) {
                return;
            }
        }
        if (!failures.isEmpty() && failures.size() == pods.size()) {
            throw failures.element();
        }
    }

    /** Reads one pod's log line by line, until its end or until the listener returns false. */
    void lines(String namespace, String pod, LogRequest request, Predicate<String> listener) {
        try (var stream = open(namespace, pod, request);
                var reader = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (var line = reader.readLine(); line != null; line = reader.readLine()) {
                if (!listener.test(line)) {
                    return;
                }
            }
        } catch (IOException e) {
            sink.say("swarm: the log of " + pod + " broke off: " + e.getMessage());
        }
    }

    private InputStream open(String namespace, String pod, LogRequest request) {
        var whole = request.container() == null
                ? request.of(container(new KubeObject(api.get("api/v1/namespaces/" + namespace + "/pods/" + pod))))
                : request;
        return api.stream(whole.path(namespace, pod), "*/*");
    }

    /** The container that kubectl's annotation names, else the swarm's own one. */
    static String container(KubeObject pod) {
        var containers = new ArrayList<String>();
        pod.json().path("spec").path("containers").forEach(one -> containers.add(one.path("name").asText()));
        var wanted = pod.map("metadata.annotations").get("kubectl.kubernetes.io/default-container");
        return wanted != null && containers.contains(wanted)
                ? wanted
                : pod.ownContainer("spec.containers").text("name");
    }
}
