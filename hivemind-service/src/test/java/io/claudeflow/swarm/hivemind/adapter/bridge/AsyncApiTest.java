package io.claudeflow.swarm.hivemind.adapter.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.claudeflow.swarm.hivemind.adapter.http.HttpApiServer;
import io.claudeflow.swarm.hivemind.events.EventData;
import io.claudeflow.swarm.hivemind.events.EventType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The description of the bus matches the code. */
class AsyncApiTest {
    private static JsonNode description() throws IOException {
        return new ObjectMapper(new YAMLFactory()).readTree(HttpApiServer.class.getResource("asyncapi.yaml"));
    }

    @Test
    void everyAddressIsDescribedAndViceVersa() throws IOException {
        var served = new TreeSet<>(EventSubscription.ADDRESSES.keySet());
        served.addAll(List.of(BridgeSession.LOGIN, MemoryWatch.PREFIX + "{namespace}", AppTopics.PREFIX + "{topic}"));
        Stream.of(Operation.values()).map(Operation::address).forEach(served::add);
        var described = new TreeSet<>(description().path("channels").findValuesAsText("address"));
        described.remove("null");
        assertEquals(served, described);
    }

    @Test
    void everyTypeAndFieldOfAnEventIsDescribedAndViceVersa() throws IOException {
        var event = description().at("/components/schemas/Event/properties");
        assertEquals(Stream.of(EventType.values()).map(EventType::word).toList(),
                event.at("/type/enum").valueStream().map(JsonNode::asText).toList());
        assertEquals(
                Stream.of(EventData.class.getPermittedSubclasses())
                        .flatMap(type -> Stream.of(type.getRecordComponents()))
                        .map(component -> component.getName())
                        .collect(Collectors.toSet()),
                event.at("/data/properties").propertyStream().map(Map.Entry::getKey).collect(Collectors.toSet()));
    }

    @Test
    void everyReferenceHasItsTarget() throws IOException {
        var all = description();
        assertEquals(List.of(),
                all.findValuesAsText("$ref").stream().filter(ref -> all.at(ref.substring(1)).isMissingNode()).toList());
    }
}
