package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.yaml.Manifest;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import java.util.List;

/** Starts the local swarm of a request. Both methods block, and return the exit code of the command. */
public record LocalSwarm(Caller caller, UpRequest request, StartupView view) {
    /**
     * Starts the swarm, or takes over one that has started by itself, and applies the request's files.
     *
     * @param detach whether the swarm runs in a background process; otherwise this method returns when the swarm has ended
     */
    public int up(boolean detach) throws InterruptedException {
        // The program and the files are looked up before anything is started, so that mistakes are reported at once.
        if (request.monitoring()) {
            var _ = LocalPrometheus.program(caller);
        }
        var manifests = request.files().isEmpty()
                ? List.<Manifest>of()
                : new ManifestReader(caller).read(request.files());
        var takenOver = new Takeover(caller, request).run(manifests, detach, view);
        if (takenOver.isPresent()) {
            return takenOver.getAsInt();
        }
        DataFolder.requireFree(request.data());
        return detach
                ? new Detached(caller, request).run(manifests, view)
                : new Foreground(caller, request, view).run(manifests);
    }

    /** Runs the swarm in this process, which another command has started as the background process. */
    public int serve() throws InterruptedException {
        return new Foreground(caller, request, view).serve();
    }
}
