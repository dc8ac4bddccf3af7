package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.jobs.models.ModelList;
import io.claudeflow.swarm.jobs.models.ModelOffers;
import io.claudeflow.swarm.jobs.models.ModelTrial;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import java.util.Map;

/** Lists the swarm's models, and connects one. A connection takes a while, so it goes on after its request, and the list has its outcome. */
final class ModelEndpoints {
    private final ConsoleSwarm swarm;
    private volatile Attempt last = new Attempt(false, "", "");

    /**
     * @param model the model's name in the swarm, once it is connected
     * @param problem why it was not connected, or empty
     */
    private record Attempt(boolean running, String model, String problem) {}

    /** @param offers the labels of the keys and servers that the console's environment names */
    private record Models(List<String> models, List<String> offers, Attempt attempt) {}

    ModelEndpoints(ConsoleSwarm swarm) {
        this.swarm = swarm;
    }

    Map<String, Call.Endpoint> all() {
        return Map.of("GET /api/models", _ -> list(), "POST /api/models", this::connect);
    }

    /** The attempt is read first, so that a list with a finished attempt has its outcome. */
    private Models list() {
        var attempt = last;
        return new Models(new ModelList(swarm.connection().cluster()).selectable(),
                ModelOffers.of(swarm.caller()).stream().map(ModelOffers.Offer::label).toList(), attempt);
    }

    private synchronized Attempt connect(Call call) {
        Usage.require(!last.running(), "another model is being connected; please wait for it");
        var form = ModelForm.of(call, swarm.caller());
        last = new Attempt(true, "", "");
        Thread.ofVirtual().name("console-model").start(() -> {
            var outcome = new Attempt(false, "", "the model could not be connected");
            try (var api = swarm.connection().api().another()) {
                outcome = new Attempt(false,
                        new ModelTrial(form.caller(), api, swarm.connection().cluster(), swarm.isLocal())
                                .connect(form.model()),
                        "");
            } catch (SwarmException e) {
                outcome = new Attempt(false, "", form.plain(String.valueOf(e.getMessage())));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                last = outcome;
            }
        });
        return last;
    }
}
