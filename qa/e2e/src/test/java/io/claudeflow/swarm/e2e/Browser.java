package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A headless Chromium, by the WebDriver protocol. It resolves no name. */
final class Browser implements AutoCloseable {
    static final String TAB = "\uE004";
    static final String ENTER = "\uE007";
    static final String BACKSPACE = "\uE003";
    /** Control and A. The last key lets go of Control, which only {@link #type} understands. */
    static final String SELECT_ALL = "\uE009a\uE000";
    static final String UP = "\uE013";
    static final String DOWN = "\uE015";
    private static final String CONTROL = "\uE009";
    private static final Pattern STARTED = Pattern.compile("successfully on port (\\d+)");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private final String session;
    private int width = 1280;

    Browser() throws IOException {
        driver = new ProcessBuilder("chromedriver", "--port=0").redirectError(ProcessBuilder.Redirect.DISCARD).start();
        var port = driver.inputReader()
                .lines()
                .flatMap(line -> STARTED.matcher(line).results())
                .findFirst()
                .orElseThrow();
        var sessions = "http://127.0.0.1:" + port.group(1) + "/session";
        var flags = List.of("--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking",
                "--disable-component-update", "--no-proxy-server", "--hide-scrollbars",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
        var wanted = Map.of("goog:chromeOptions", Map.of("args", flags), "goog:loggingPrefs",
                Map.of("browser", "SEVERE"));
        session = sessions + "/"
                + send(sessions, Map.of("capabilities", Map.of("alwaysMatch", wanted))).path("sessionId").asText();
        height(800);
        scheme("light");
    }

    static boolean installed() {
        return new Command(List.of("sh", "-c", "command -v chromedriver"), Map.of(), LocalSwarm.REPOSITORY).run()
                .exit() == 0;
    }

    void open(String url) {
        post("/url", Map.of("url", url));
    }

    void reload() {
        post("/refresh", Map.of());
    }

    JsonNode value(String expression) {
        return post("/execute/sync", Map.of("script", "return " + expression, "args", List.of()));
    }

    /** Waits until the page's text has all these regular expressions. Any white space counts as one space. */
    void shows(String... patterns) {
        showsWithin(Duration.ofMinutes(2), patterns);
    }

    void showsWithin(Duration limit, String... patterns) {
        Awaitility.await().atMost(limit).untilAsserted(() -> {
            var text = text();
            for (var pattern : patterns) {
                assertTrue(Pattern.compile(pattern).matcher(text).find(), () -> pattern + " is missing in: " + text);
            }
        });
    }

    String text() {
        return value("document.body.innerText").asText().replaceAll("\\s+", " ");
    }

    /** Clicks the link or button with that text, once it is there. */
    void click(String text) {
        post(element("xpath", "(//a|//button)[normalize-space()='" + text + "']") + "/click", Map.of());
    }

    void type(String selector, String text) {
        post(element("css selector", selector) + "/value", Map.of("text", text));
    }

    /** Presses each key in turn, wherever the focus is. */
    void press(String keys) {
        press(keys, 0);
    }

    /** @param pause the milliseconds after each key */
    void press(String keys, int pause) {
        act(keys.chars()
                .mapToObj(Character::toString)
                .flatMap(key -> Stream.<Map<String, ?>>of(key("keyDown", key), key("keyUp", key),
                        Map.of("type", "pause", "duration", pause)))
                .toList());
    }

    void pressWithControl(String key) {
        act(List.of(key("keyDown", CONTROL), key("keyDown", key), key("keyUp", key), key("keyUp", CONTROL)));
    }

    /** Clicks the middle of the first element that matches, once it is there. */
    void clickOn(String selector) {
        post(element("css selector", selector) + "/click", Map.of());
    }

    /** Delays every request by so many milliseconds, or lets every request fail. */
    void network(int delay, boolean offline) {
        devTools("Network.enable", Map.of());
        devTools("Network.emulateNetworkConditions",
                Map.of("offline", offline, "latency", delay, "downloadThroughput", -1, "uploadThroughput", -1));
    }

    private static Map<String, ?> key(String type, String key) {
        return Map.of("type", type, "value", key);
    }

    private void act(List<Map<String, ?>> actions) {
        post("/actions", Map.of("actions", List.of(Map.of("type", "key", "id", "keyboard", "actions", actions))));
    }

    /** Drags these files and folders from outside the browser onto the page. */
    void drop(Path... files) {
        var data = Map.of("items", List.of(), "files", Stream.of(files).map(Path::toString).toList(),
                "dragOperationsMask", 1);
        Stream.of("dragEnter", "dragOver", "drop")
                .forEach(type -> devTools("Input.dispatchDragEvent",
                        Map.of("type", type, "x", width / 2, "y", 200, "data", data)));
    }

    void downloadInto(Path folder) {
        devTools("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
    }

    String clipboard() {
        devTools("Browser.grantPermissions", Map.of("permissions", List.of("clipboardReadWrite")));
        return value("navigator.clipboard.readText()").asText();
    }

    void confirm() {
        post("/alert/accept", Map.of());
    }

    /** @param name light or dark */
    void scheme(String name) {
        devTools("Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", name))));
    }

    /** Uncaught exceptions, and whatever the content security policy has refused, since the last call. */
    List<String> errors() {
        return post("/se/log", Map.of("type", "browser")).valueStream()
                .filter(entry -> !entry.path("source").asText().equals("network"))
                .map(entry -> entry.path("message").asText())
                .toList();
    }

    /** The whole page as PNG. */
    byte[] screenshot() {
        height(Math.min(1600, value("document.body.offsetHeight").asInt()));
        var picture = devTools("Page.captureScreenshot", Map.of()).path("data").asText();
        height(800);
        return Base64.getDecoder().decode(picture);
    }

    void width(int pixels) {
        width = pixels;
        height(800);
    }

    private void height(int pixels) {
        devTools("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", pixels, "deviceScaleFactor", 1, "mobile", false));
    }

    private JsonNode devTools(String command, Map<String, ?> parameters) {
        return post("/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    private String element(String using, String value) {
        var found = Awaitility.await(value)
                .until(() -> post("/elements", Map.of("using", using, "value", value)),
                        elements -> !elements.isEmpty());
        return "/element/" + found.path(0).elements().next().asText();
    }

    private JsonNode post(String path, Object body) {
        return send(session + path, body);
    }

    private JsonNode send(String url, Object body) {
        try {
            var request = HttpRequest.newBuilder(URI.create(url))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
            var answer = http
                    .sendAsync(request.timeout(Duration.ofMinutes(2)).build(), HttpResponse.BodyHandlers.ofString())
                    .join();
            assertEquals(200, answer.statusCode(), answer::body);
            return JSON.readTree(answer.body()).path("value");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        driver.descendants().forEach(ProcessHandle::destroy);
        driver.destroy();
        http.close();
    }
}
