package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.local.events.EventRecorder;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.function.Supplier;

/**
 * Forwards the probe results of one container to the pod's worker, and records failures as Events. Called on the prober's threads.
 *
 * @param pod  the pod's latest version
 * @param wake wakes the pod's worker
 */
record ProbeResultHandler(EventRecorder events, Supplier<Pod> pod, String container,
        Runnable wake) implements Prober.Listener {
    @Override
    public void started() {
        wake.run();
    }

    @Override
    public void ready(boolean ready, String reason) {
        if (!ready) {
            failed(reason);
        }
        wake.run();
    }

    @Override
    public void unhealthy(String reason) {
        failed(reason);
        wake.run();
    }

    @Override
    public void failed(String reason) {
        events.warning(pod.get(), "spec.containers{" + container + "}", "Unhealthy", reason);
    }
}
