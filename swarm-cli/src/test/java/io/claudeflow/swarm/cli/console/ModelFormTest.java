package io.claudeflow.swarm.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.jobs.models.ModelOffers;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The form is only read here, so no address is contacted. */
class ModelFormTest {
    private static final String ADDRESS = "http://127.0.0.1:8000/v1";
    private static final Caller CONSOLE = Caller.of(Listener.SILENT, Map.of("OPENAI_API_KEY", "sk-environment"),
            Path.of("/"));

    private static ModelForm form(Map<String, String> fields) {
        return ModelForm.of(new Call(Map.of(), new ObjectMapper().valueToTree(fields)), CONSOLE);
    }

    private static @Nullable String keyOf(ModelForm form) {
        return form.caller().variable(Objects.requireNonNull(form.model().choice(form.caller()).keyVariable()));
    }

    @Test
    void theKeyOfTheEnvironmentIsUsedOnlyForItsOffer() {
        var offered = form(Map.of("offer", "openai, with OPENAI_API_KEY (paid)", "model", "m", "address", ADDRESS));

        assertEquals("sk-environment", keyOf(offered));
        assertEquals("openai/m", offered.model().name());
        assertNull(offered.model().endpoint());
        assertNull(keyOf(form(Map.of("provider", "openai", "model", "m"))));
        assertEquals("sk-typed", keyOf(form(Map.of("address", ADDRESS, "model", "m", "key", " sk-typed\n"))));
    }

    @Test
    void theLabelOfAnOfferHasNoKeyOfItsAddress() {
        for (var address : List.of(ADDRESS + "?key=sk-environment", ADDRESS.replace("//", "//me:sk-environment@"))) {
            var console = Caller.of(Listener.SILENT, Map.of("OPENAI_BASE_URL", address), Path.of("/"));
            var offer = ModelOffers.of(console).getFirst();

            assertEquals(ADDRESS, offer.label());
            assertEquals(address, offer.endpoint());
        }
    }

    @Test
    void aRefusalDoesNotRepeatTheKey() {
        for (var fields : List.of(Map.of("address", ADDRESS + "?key=sk-typed", "model", "m"),
                Map.of("address", "http://me:sk-typed@127.0.0.1/v1", "model", "m"),
                Map.of("address", ADDRESS, "model", "m", "key", "sk-typed and more"),
                Map.of("address", ADDRESS, "model", "sk-typed", "key", "sk-typed"),
                Map.of("offer", "sk-typed", "model", "m"))) {
            var refusal = assertThrows(SwarmException.class, () -> form(fields));
            assertFalse(String.valueOf(refusal.getMessage()).contains("sk-typed"), refusal::getMessage);
        }
    }

    @Test
    void aProblemHasNeitherTheKeyNorASetting() {
        var form = form(Map.of("address", ADDRESS, "model", "m", "key", "sk-typed"));

        assertEquals("the provider p does not answer: **** is unknown",
                form.plain("the provider p does not answer: sk-typed is unknown; check llm.endpoint"));
        assertEquals("the provider p does not list the model m; it has a, b",
                form.plain(
                        "the provider p does not list the model m; set llm.model to one that it has, such as [a, b]."));
    }
}
