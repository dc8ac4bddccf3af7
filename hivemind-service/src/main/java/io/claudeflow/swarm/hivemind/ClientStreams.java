package io.claudeflow.swarm.hivemind;

import io.claudeflow.swarm.hivemind.adapter.bridge.ApiCalls;
import io.claudeflow.swarm.hivemind.adapter.bridge.AppTopics;
import io.claudeflow.swarm.hivemind.adapter.bridge.Bridge;
import io.claudeflow.swarm.hivemind.adapter.bridge.TcpBridge;
import io.claudeflow.swarm.hivemind.adapter.bridge.WebSocketBridge;
import io.claudeflow.swarm.hivemind.adapter.events.CloudEvents;
import io.claudeflow.swarm.hivemind.adapter.events.EventFeed;
import io.claudeflow.swarm.hivemind.adapter.http.EventStreams;
import io.claudeflow.swarm.hivemind.adapter.http.HttpApiServer;
import io.claudeflow.swarm.hivemind.events.EventLog;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.claudeflow.swarm.mesh.token.CredentialsFeed;
import io.claudeflow.swarm.mesh.token.JwtVerifier;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Connects what each replica serves without the leader: the stream of events and the bridge for bus clients. */
final class ClientStreams {
    /** How often tokens and subscriptions are checked. */
    private static final Duration CHECK = Duration.ofSeconds(15);

    private final HivemindConfig config;
    private final CredentialsFeed credentials;
    private final EventFeed events;
    private final AppTopics topics;
    private final Bridge bridge;
    private final TcpBridge tcp;

    /** @param current whether this replica follows a leader and has caught up with it */
    ClientStreams(Vertx vertx, HivemindConfig config, EventLog log, BooleanSupplier current, HttpApiServer http) {
        this.config = config;
        var uid = config.group().id().toString();
        var bus = new Bus(vertx);
        var callers = new CallerAuthenticator(config.cluster(), new JwtVerifier(InstantSource.system()),
                InstantSource.system());
        credentials = new CredentialsFeed(bus, uid, callers);
        events = new EventFeed(vertx.getOrCreateContext(), log, new CloudEvents(config.cluster(), uid), current);
        topics = new AppTopics(bus, uid);
        var apis = new ApiCalls(vertx,
                Map.of(ApiCalls.Service.HIVEMIND, ServerAddress.socket(config.host(), MeshPorts.GATEWAY),
                        ApiCalls.Service.MEMORY,
                        ServerAddress.socket(config.bridge().memoryHost(), MeshPorts.MEMORY),
                        ApiCalls.Service.NEURAL,
                        ServerAddress.socket(config.bridge().neuralHost(), MeshPorts.NEURAL)),
                config.certificates());
        bridge = new Bridge(new Bridge.Parts(vertx, callers, events, apis, topics));
        tcp = new TcpBridge(vertx, bridge);
        http.streams(new EventStreams(vertx, events, callers),
                new WebSocketBridge(vertx, bridge, http::upgraded)::handle);
    }

    /** Any thread. */
    int subscribers() {
        return events.subscribers();
    }

    void addTo(StartupSteps steps) {
        steps.consumer("credentials", credentials::start)
                .consumer("topics", topics::start);
        if (config.bridge().tcp()) {
            steps.step("tcp bridge", () -> tcp.start(config.host(), config.certificates()), _ -> tcp.stop());
        }
        steps.step("subscribers", Future::succeededFuture, _ -> bridge.stop().eventually(events::stop))
                .every("subscriptions", CHECK, () -> {
                    events.check();
                    bridge.check();
                });
    }
}
