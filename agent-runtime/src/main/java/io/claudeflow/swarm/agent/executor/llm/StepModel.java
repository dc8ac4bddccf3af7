package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.llm.MaskedRequest;
import io.claudeflow.swarm.agent.llm.Model;
import io.claudeflow.swarm.agent.llm.Replies;
import io.claudeflow.swarm.agent.llm.SilentCuts;
import io.claudeflow.swarm.agent.script.GatewayRun;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.DocumentMemory;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import org.jspecify.annotations.Nullable;

/** Sends the requests of one attempt to the model gateway. Blocks. */
record StepModel(Gateway gateway, ContextCalls agent, GatewayRun run, ProviderGuard guard) {
    /** @param item whether the step is one of many, which all stop when the provider refuses the task */
    Model with(Document.@Nullable Attachment attachment, boolean item) {
        Model direct = new SilentCuts(
                (api, body) -> ask(api, MaskedRequest.of(body.toString(), run.output().fileSecrets()), attachment),
                run.output()::warn);
        Model model = (api, body) -> guard.formats().call(String.valueOf(run.model()), direct, api, body);
        return item ? (api, body) -> guard.call(run.step(), () -> model.call(api, body)) : model;
    }

    private Model.Answer ask(ModelApi api, String body, Document.@Nullable Attachment attachment) {
        var answer = call(GatewayProtocol.MODELS + api.path(), body, attachment);
        run.output().keyRefused(Replies.refusesKey(answer));
        run.output().providerDown(Replies.refusal(answer).filter(ProviderQuirks.Refusal.DOWN::equals).isPresent());
        return answer;
    }

    private Model.Answer call(String path, String body, Document.@Nullable Attachment attachment) {
        if (attachment == null) {
            return exchange(path, body, true);
        }
        // The gateway counts the first page, and about half a page for each further picture, by itself.
        long tokens = (attachment.pages() - 1L) * Document.Attachment.TOKENS_PER_PAGE / (attachment.isPdf() ? 1 : 2);
        return DocumentMemory.send(attachment, body, () -> agent.stopped().isEmpty(),
                whole -> exchange(path, whole, true, tokens));
    }

    /** See {@link Gateway#exchange}. */
    Model.Answer exchange(String path, @Nullable String body, boolean repeatable) {
        return exchange(path, body, repeatable, 0);
    }

    private Model.Answer exchange(String path, @Nullable String body, boolean repeatable, long attachmentTokens) {
        return agent.awaitOrAbandon(
                abandoned -> gateway.exchange(run, path, body, repeatable, attachmentTokens, abandoned));
    }
}
