package io.claudeflow.swarm.cli.resource;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.input.InputOptions;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.Applier;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.jobs.models.ModelSetting;
import io.claudeflow.swarm.jobs.submit.InputRequest;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.localswarm.carry.CarryOver;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm apply}. */
@Command(name = "apply", description = "Create or update the resources in the given files (server-side apply).")
public final class ApplyCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Option(names = {"-f",
        "--filename"}, required = true, arity = "1..*", paramLabel = "FILE", description = "YAML or JSON files, folders of them, or - for standard input.")
    private List<String> files = List.of();
    @Mixin
    private InputOptions inputOptions = new InputOptions();

    @Option(names = "--dry-run", description = "Only ask the API server what it would do; change nothing.")
    private boolean dryRun;

    public ApplyCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var inputs = inputOptions.request().build();
        var manifests = new ManifestReader(context).read(files);
        Usage.require(!inputs.given() || manifests.stream().anyMatch(manifest -> manifest.kind().equals("SwarmTask")),
                "--input is for SwarmTasks, and the files have none");
        int exit = ExitCode.OK;
        try (var api = where.server.open(context)) {
            var applier = new Applier(api);
            for (var manifest : manifests) {
                try {
                    var namespace = where.of(api);
                    if (where.namespace != null && !manifest.namespace().isEmpty()
                            && !manifest.namespace().equals(namespace)) {
                        throw new SwarmException(ErrorCode.INVALID, manifest.place("metadata.namespace") + ": "
                                + manifest.kind() + " " + manifest.name() + " is of namespace " + manifest.namespace()
                                + ", but -n says " + namespace + "; leave one of them out");
                    }
                    if (inputs.given() && !dryRun && manifest.kind().equals("SwarmTask")
                            && manifest.json().path("spec") instanceof ObjectNode spec) {
                        var cluster = new Clusters(api,
                                manifest.namespace().isEmpty() ? namespace : manifest.namespace())
                                .choose(spec.path("clusterRef").textValue());
                        var read = inputs.read(context);
                        InputRequest.upload(read, spec, api, cluster, context.terminal());
                        inputs.borrow(read, spec, true, where.server.target(context), context);
                    } else if (manifest.kind().equals("SwarmTask")
                            && manifest.json().path("spec") instanceof ObjectNode spec && !spec.has("inputs")) {
                        new Tasks(api, manifest.namespace().isEmpty() ? namespace : manifest.namespace())
                                .find(manifest.name())
                                .ifPresent(earlier -> keepUploads(earlier, spec));
                    }
                    var applied = new ModelSetting(api).apply(applier, manifest, namespace, dryRun);
                    context.terminal().line(applied.sentence() + (dryRun ? " (dry run)" : ""));
                    if (!dryRun && manifest.kind().equals("SwarmCluster")
                            && where.server.target(context).localSwarm().isPresent()) {
                        carryOver(applied.object(), api);
                    }
                } catch (SwarmException e) {
                    if (e.code().equals(ErrorCode.UNAVAILABLE)) {
                        throw e;
                    }
                    context.terminal().say("swarm: " + e.getMessage());
                    exit = Math.max(exit, ExitCode.of(e.code()));
                }
            }
        }
        return exit;
    }

    private void carryOver(KubeObject cluster, KubeApi api) throws InterruptedException {
        var carry = CarryOver.into(cluster, api, context.terminal());
        if (carry.isPresent()) {
            var _ = carry.get().model();
            carry.get().memory();
        }
    }

    /** What an earlier --input has added is not in the manifest, so applying that again would remove it. */
    private void keepUploads(KubeObject earlier, ObjectNode spec) {
        earlier.json()
                .at("/spec/inputs")
                .valueStream()
                .filter(input -> input.has("upload"))
                .forEach(input -> spec.withArrayProperty("inputs").add(input));
        if (spec.has("inputs")) {
            if (!earlier.text("spec.borrow").isEmpty() && !inputOptions.request().build().replacesBorrowed()) {
                spec.put("borrow", earlier.text("spec.borrow"));
            }
            context.terminal()
                    .say(earlier.name()
                            + " keeps its uploaded files; --input replaces them, and 'inputs: []' removes them");
        }
    }
}
