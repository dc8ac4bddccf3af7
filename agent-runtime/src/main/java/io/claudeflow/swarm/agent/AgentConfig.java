package io.claudeflow.swarm.agent;

import io.claudeflow.swarm.agent.executor.shell.CaBundle;
import io.claudeflow.swarm.agent.executor.shell.KubernetesAccess;
import io.claudeflow.swarm.agent.executor.shell.ProxyVariables;
import io.claudeflow.swarm.agent.executor.shell.ShellConfig;
import io.claudeflow.swarm.agent.session.SessionConfig;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.kit.time.LeaseClock;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.OtlpTracer;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.sandbox.Volumes;
import io.vertx.core.net.HostAndPort;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An agent's configuration.
 *
 * @param gateway        the address of the agent gateway; the host may resolve to several addresses
 * @param certificates   the trusted CA certificates; the agent authenticates with a token, not with a certificate
 * @param monitoringHost the address for health and metrics
 * @param tracer         records the spans of steps
 * @param model null: the swarm has no language model
 * @param modelGateway its base URL; empty: there is none
 * @param recognitionDigest identifies the declared models for text recognition; empty: the built-in models are used
 */
public record AgentConfig(HostAndPort gateway, SessionConfig session, ShellConfig shell,
        Certificates certificates, String monitoringHost,
        int monitoringPort, Tracer tracer, @Nullable AgentModel model, String modelGateway, CaBundle authorities,
        String recognitionDigest) {
    /** The default PATH, when the pod's environment has none. */
    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/homebrew/bin";

    private static final Path SYSTEM = Path.of("/");

    /** Reads the pod's environment; throws a ConfigException that names every problem. */
    public static AgentConfig from(Environment environment) {
        var settings = Settings.of(environment.variables(), "AGENT_");
        var gateway = settings.required(AgentVariables.GATEWAY, HostAndPort.create("", MeshPorts.GATEWAY),
                AgentConfig::hostAndPort);
        var tokenFile = settings.required(AgentVariables.TOKEN_FILE, Path.of(""), environment::path);
        var workspace = settings.required(AgentVariables.WORKSPACE, Path.of(""), environment::path);
        var type = settings.text(AgentVariables.TYPE, "");
        var shared = settings.optional(AgentVariables.SHARED_WORKSPACE, Optional.<Path>empty(),
                value -> Optional.of(Path.of(value)));
        var path = settings.text("PATH", PATH);
        var language = settings.text("LANG", "C.UTF-8");
        var host = settings.text(MeshVariables.POD_IP, "0.0.0.0");
        int monitoring = settings.port(MeshVariables.MONITORING_PORT, MeshPorts.MONITORING);
        boolean once = settings.flag(AgentVariables.ONCE, false);
        var volumes = settings.optional(AgentVariables.VOLUMES, Volumes.none(),
                value -> new Volumes(environment.mountRoot(),
                        Arrays.stream(value.split(":", -1)).map(Path::of).toList()));
        var passedOn = new HashMap<String, String>();
        settings.optional(MeshVariables.POD_UID, Optional.<String>empty(), Optional::of)
                .ifPresent(value -> passedOn.put(MeshVariables.POD_UID, value));
        passedOn.put(AgentVariables.SCRIPT_TOKEN_FILE, tokenFile.toString());
        AgentVariables.SERVICE_URLS.forEach(name -> settings.optional(name, Optional.<String>empty(), Optional::of)
                .ifPresent(value -> passedOn.put(name, value)));
        var certificates = settings.optional(AgentVariables.AUTHORITIES, Certificates.NONE,
                file -> new Certificates(null, environment.path(file)));
        passedOn.put(AgentVariables.HIVEMIND_URL,
                (certificates.authorities() == null ? "http://" : "https://")
                        + ServerAddress.at(gateway.host(), gateway.port()));
        var authorities = new CaBundle(workspace, certificates.authorities(),
                settings.optional(Outbound.TRUSTED_CA, Optional.<Path>empty(),
                        file -> Optional.of(environment.path(file))).orElse(null));
        if (!environment.mountRoot().equals(SYSTEM)) {
            passedOn.put(Environment.MOUNT_ROOT, environment.mountRoot().toString());
        }
        var tracer = OtlpTracer.from(settings, "swarm-agent");
        var model = settings.optional(LlmVariables.AGENT, Optional.<AgentModel>empty(),
                json -> Optional.of(Json.read(json, AgentModel.class)));
        var modelGateway = settings.text(LlmVariables.GATEWAY_URL, "");
        var privateFolders = settings.optional(AgentVariables.PRIVATE_FOLDERS, List.<Path>of(),
                value -> Arrays.stream(value.split(":", -1)).map(Path::of).toList());
        var inherited = new HashMap<>(
                settings.flag("AGENT_INHERIT_VARIABLES", false) ? environment.variables() : Map.of());
        inherited.keySet().removeIf(name -> name.matches("(AGENT|SWARM|POD|MESH|KUBERNETES)_.*|LC_ALL|PWD|SHLVL"));
        inherited.putAll(ProxyVariables.of(environment.variables()));
        authorities.addTo(inherited);
        var kubernetes = KubernetesAccess.from(settings, environment);
        boolean sandbox = settings.flag(AgentVariables.SANDBOX, true);
        var recognitionDigest = settings.text(AgentVariables.RECOGNITION_DIGEST, "");
        var leaseClock = LeaseClock.from(settings);
        settings.check();
        return new AgentConfig(gateway, new SessionConfig(tokenFile, Release.VERSION, once, leaseClock),
                new ShellConfig(workspace, path, language, type, shared, passedOn, volumes, model.isPresent(),
                        privateFolders, inherited, kubernetes, sandbox),
                certificates, host, monitoring, tracer, model.orElse(null), modelGateway, authorities,
                recognitionDigest);
    }

    private static HostAndPort hostAndPort(String value) {
        int colon = value.lastIndexOf(':');
        var parsed = colon < 1 ? null : HostAndPort.parseAuthority(value, MeshPorts.GATEWAY);
        if (parsed == null) {
            throw new IllegalArgumentException("allowed is host:port");
        }
        return parsed;
    }
}
