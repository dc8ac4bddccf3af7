package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The values of scans and photos are looked up in the text that the neural service recognises. The suite has a SwarmCluster of its own, whose
 * service has the same settings as that of the swarm that starts by itself. Answers are kept, so each test draws documents of its own.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PhotoScenarios {
    static final String MODELS = "SWARM_TEST_RECOGNITION_MODELS";
    static final String NO_MODELS = MODELS + " names no models for text recognition (CONTRIBUTING.md)";
    private static final String CLEAN = "No row is to check";
    private static final String FUNCTIONS = """
            namespace=photos
            extract() { swarm extract in --fields 'seller, total:number' --wait-timeout 4m --report report.json "$@"; }
            await_service() { until swarm model list > /dev/null 2>&1; do sleep 0.5; done; }
            # forget_models makes the service fetch its models again for the next picture.
            forget_models() { for kind in det rec; do swarm model delete pp-ocrv6-small-$kind || true; done; }
            models() { swarm model list | awk '/^pp-ocr/ { print $1, $3 }'; }
            # Without a GPU, a service that asks for one does not start.
            run_service_on() {
              k patch swarmcluster c --type merge -p "{\\"spec\\": {\\"neural\\": {\\"acceleration\\": \\"$1\\"}}}"
              until k get statefulset c-neural -o json | jq -e ".spec.template.spec.containers[0].env | any(.value == \\"$1\\")"; do sleep 0.5; done
              k delete pod c-neural-0 --ignore-not-found
            }
            """;

    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Terminal terminal;
    private final String modelFolder;
    private final Map<String, String> answers = new ConcurrentHashMap<>();

    /**
     * @param modelFolder where the service finds its models
     * @param atService the words that run a command where the service sees its files
     */
    PhotoScenarios(FilesSwarm files, String modelFolder, String atService) {
        this.files = files;
        this.modelFolder = modelFolder;
        provider = files.provider;
        terminal = files.terminal.with(FUNCTIONS + "at_service() { " + atService + " \"$@\"; }");
    }

    @BeforeAll
    void start() {
        assumeTrue(System.getenv(MODELS) != null, NO_MODELS);
        terminal.ok(
                """
                        kubectl create namespace photos
                        k create secret generic llm-key --from-literal=apiKey=%1$s
                        k apply -f - <<<"---
                        {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: c},
                         spec: {topology: mesh, replicas: 2, hiveMind: {replicas: 1}, memory: {replication: 1}, network: {egress: closed},
                                neural: {enabled: false, textRecognition: true}, agentTemplate: {llm: %2$s},
                                componentPods: {neural: {env: [{name: SWARM_RECOGNITION_MODELS, value: '%3$s'}]}}}}"
                        k wait --for=condition=Ready swarmcluster/c --timeout=4m
                        await_service
                        tar -cC "$%4$s" --exclude '*.py' PP-OCRv6_small_{det,rec}_onnx | at_service sh -c 'mkdir -p %3$s && tar -xC %3$s'
                        """
                        .formatted(ScriptedProvider.KEY, provider.llm(), modelFolder, MODELS));
    }

    @BeforeEach
    void answerByName() throws IOException {
        Files.createDirectory(files.folder().resolve("in"));
        answers.clear();
        provider.model = turn -> "SAY " + answers.entrySet()
                .stream()
                .filter(answer -> turn.prompt().contains("in/" + answer.getKey()))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    @AfterAll
    void stop() {
        terminal.ok("kubectl delete namespace photos --wait=false --ignore-not-found");
    }

    private static DrawnDocument receipt(String seller, String total) {
        return new DrawnDocument(seller, "14 Harbour Street", "Receipt of purchase", "Subtotal||40.00",
                "Total||" + total, "Thank you for your visit");
    }

    /** Returns the path of a document, for which the model will give this answer. */
    private Path answered(String name, String seller, String total) {
        answers.put(name, "{\"seller\": \"" + seller + "\", \"total\": " + total + "}");
        return files.folder().resolve("in").resolve(name);
    }

    /** Draws photos with right answers. */
    private void drawPhotos(String seller, int count) throws IOException {
        for (int number = 0; number < count; number++) {
            var total = (51 + number) + ".35";
            receipt(seller + " " + (100 + number), total)
                    .writePhoto(answered(number + ".jpg", seller + " " + (100 + number), total), 0);
        }
    }

    @Test
    void aWrongTotalOfAPhotoIsMarkedAndASecondRunReadsNoPicture() throws IOException {
        receipt("Birch Bakery", "47.60").writePhoto(answered("right.jpg", "Birch Bakery", "47.6"), 0);
        receipt("Cedar Garage", "83.25").writePhoto(answered("wrong.jpg", "Cedar Garage", "88.25"), 0);
        var marked = "1 of 2 rows is to check: in/wrong.jpg";

        terminal.ok("extract").says(marked).doesNotSay("not checked");
        terminal.ok("forget_models; extract; models")
                .says(marked, "No model was called", "small-det OnDemand", "small-rec OnDemand")
                .doesNotSay("not checked");

        assertEquals(List.of(false, false),
                provider.served.stream().map(turn -> turn.request().toString().contains("Harbour")).toList(),
                "the two calls of the model have none of the recognised text");
    }

    @Tag("thorough")
    @Test
    void theConsoleUsesTheKeptRecognitionAndElseAsksTheService() throws IOException {
        receipt("Elm Florist", "61.20").writePhoto(answered("sideways.jpg", "Elm Florist", "61.2"), 90);
        var task = terminal.value("extract > /dev/null; forget_models > /dev/null; jq -r .task report.json");
        var words = RunningConsole.reading("tasks/" + task + "/document/words?item=in/sideways.jpg&page=1");

        var upright = terminal.stdout(words).json().path("values").path("/total");
        terminal.ok("models").says("small-det OnDemand", "small-rec OnDemand");
        terminal.ok("swarm memory list swarm.reuse/recognized.pictures | grep -o 'recognized.pictures/\\S*'"
                + " | while read -r key; do swarm memory delete swarm.reuse/$key; done");
        var sideways = terminal.stdout(words).json().path("values").path("/total");

        assertTrue(upright.path("width").asDouble() > upright.path("height").asDouble(), upright::toString);
        assertEquals(upright.path("x").asDouble(), sideways.path("y").asDouble(), 0.01);
    }

    @Tag("thorough")
    @Test
    void aPhotoThatIsDroppedOnTheConsoleIsMarkedAndCorrected() throws IOException {
        var photo = answered("dropped.jpg", "Hazel Bakery", "78.4");
        receipt("Hazel Bakery", "73.40").writePhoto(photo, 0);

        terminal.ok("photo='" + photo + "'\n" + RunningConsole.reading("")
                + """
                        api() { curl -sS --fail-with-body -H "$auth" "$url/api/$1" "${@:2}"; }
                        table=tables/$(api tables -d '{"name": "Receipts", "fields": "seller, total:number"}' | jq -r .id)
                        item=in/dropped.jpg
                        api "$table/documents?path=$item" -T "$photo" > /dev/null
                        api $table/run -d '{}' > /dev/null
                        while api $table | jq -e '.state == "running"' > /dev/null; do sleep 0.5; done
                        echo "marks: $(api $table | jq .toCheck)"
                        echo "box: $(api "$table/document/words?item=$item&page=1" | jq '.values["/total"].width > 0')"
                        api "$table/review/item?item=$item" | jq --arg item $item '{$item, digest, action: "set", pointers: ["/total"],
                          value: (.values[] | select(.pointer == "/total").proposal)}' | api $table/corrections -d @- > /dev/null
                        api "$table/table-file?format=csv"
                        api $table -X DELETE
                        """)
                .says("marks: 1", "box: true", "Hazel Bakery,73.4");
    }

    @Tag("thorough")
    @Test
    void sidewaysAndSkewedPhotosATiffAndAStampedScanAreChecked() throws IOException {
        receipt("Aspen Hardware", "21.10").writePhoto(answered("sideways.jpg", "Aspen Hardware", "21.1"), 90);
        receipt("Maple Florist", "32.20").writePhoto(answered("skewed.jpg", "Maple Florist", "32.2"), 8);
        DrawnDocument.writeTiff(answered("pages.tif", "Poplar Printing", "43.3"),
                List.of(new DrawnDocument("Poplar Printing", "Please find our invoice overleaf"),
                        new DrawnDocument("Amount due for your order", "Total||43.30")));
        receipt("Willow Catering", "54.40").writeScan(answered("stamped.pdf", "Willow Catering", "54.4"),
                "Received on 3 March");

        terminal.ok("extract").says(CLEAN);

        answers.replaceAll((_, answer) -> answer.replaceFirst("\\d\\d\\.", "97."));
        terminal.ok("extract --prompt 'Read it again.'").says("4 of 4 rows are to check");
    }

    @Tag("thorough")
    @Test
    void aRowThatIsMissingFromThePhotosListIsNoticed() throws IOException {
        new DrawnDocument("Linden Stationery", "Article|Quantity|Amount", "Pencil|2|3.10", "Eraser|4|5.20",
                "Notebook|6|7.30", "Stapler|8|19.40", "Folder|3|11.50").writePhoto(answered("list.jpg", "", "0"), 0);
        answers.put("list.jpg",
                """
                        {"lines": [{"article": "Pencil", "quantity": 2, "amount": 3.1}, {"article": "Eraser", "quantity": 4, "amount": 5.2}, \
                        {"article": "Stapler", "quantity": 8, "amount": 19.4}, {"article": "Folder", "quantity": 3, "amount": 11.5}]}""");

        terminal.ok("swarm extract in --fields 'lines[](article, quantity:number, amount:number)'")
                .says("Notebook 6 7.30", "to check: in/list.jpg");
    }

    @Tag("thorough")
    @Test
    void theCorrectionOfAPhotoMarksTheSameMistakeInAnother() throws IOException {
        receipt("Rowan Fuel", "61.80").writePhoto(answered("march.jpg", "Rowan Fuel", "40"), 0);
        terminal.ok("extract; swarm task correct $(jq -r .task report.json) --item in/march.jpg total=61.80");
        receipt("Rowan Fuel", "72.90").writePhoto(answered("april.jpg", "Rowan Fuel", "40"), 0);

        terminal.ok("extract").says("it may be 72.9", "1 of 2 rows is to check: in/april.jpg");
    }

    @Tag("thorough")
    @Test
    void aBlankPageAHugePictureAndCyrillicLoseNoRowAndGetNoFalseMark() throws IOException {
        new DrawnDocument().writePhoto(answered("blank.jpg", "Nobody", "1.5"), 0);
        ImageIO.write(new BufferedImage(30_000, 30_000, BufferedImage.TYPE_BYTE_BINARY), "png",
                answered("huge.png", "Giant", "2.5").toFile());
        new DrawnDocument("Пекарня Журавль", "улица Дружбы, дом восемь", "Кассовый чек для покупателя",
                "Итого к оплате||95.70", "Благодарим за покупку")
                .writePhoto(answered("cyrillic.jpg", "Пекарня Журавль", "95.7"), 0);
        receipt("Hazel Books", "18.45").writePhoto(answered("plain.jpg", "Hazel Books", "18.45"), 0);

        terminal.run("extract --output table.csv").says("The table with 4 rows");

        terminal.ok("tr -d '\\r' < table.csv")
                .says("in/blank.jpg,Completed,Nobody,1.5,", "in/huge.png,",
                        "in/plain.jpg,Completed,Hazel Books,18.45,,\n");
        terminal.ok("grep cyrillic table.csv").says("Completed,Пекарня Журавль,95.7,", "not checked");
    }

    @Tag("thorough")
    @Test
    void aServiceThatIsKilledInTheMiddleLosesNoRow() throws IOException {
        drawPhotos("Alder Market", 20);

        terminal.ok("""
                forget_models
                extract > log 2>&1 &
                until models | grep -q 'rec Ready'; do sleep 0.2; done
                k delete pod c-neural-0 --force --grace-period=0
                wait $!; cat log
                """).says("20 run", CLEAN);

        assertEquals(20, provider.served.size());
    }

    @Tag("thorough")
    @Test
    void withoutItsModelAPhotoIsNotCheckedUntilALaterRun() throws IOException {
        drawPhotos("Juniper Tools", 1);
        try {
            terminal.ok("forget_models; at_service mv " + modelFolder + "{,.away}; extract")
                    .says("in/0.jpg,Completed,Juniper Tools 100,51.35,", "there is no readable file " + modelFolder,
                            "1 of 1 row is not checked");
        } finally {
            // A new pod does not wait before it tries the models again.
            terminal.ok("at_service mv " + modelFolder + "{.away,}; k delete pod c-neural-0; await_service");
        }

        terminal.ok("extract").says(CLEAN, "No model was called");
    }

    @Tag("thorough")
    @Test
    void aSwarmWithoutTheServiceSaysHowToGetIt() throws IOException {
        drawPhotos("Larch Dairy", 1);

        terminal.ok("namespace=files; extract").says("spec.neural.textRecognition", "1 of 1 row is not checked");
    }

    /** Interrupts a job of three photos, one of which has a wrong answer, while all answers wait for the service. */
    private void interruptPhotos(String seller) throws IOException {
        drawPhotos(seller, 3);
        answered("1.jpg", seller + " 101", "92.35");
        try {
            // The function swarm would run in a subshell, which would get the signal instead of the command.
            terminal.ok(
                    """
                            run_service_on gpu
                            texts() { swarm memory list swarm.texts | wc -l; }
                            before=$(texts)
                            "${java[@]}" extract -n photos in --fields 'seller, total:number' --output table.csv 2> log &
                            until [ "$(texts)" -ge $((before + 3)) ]; do sleep 0.5; done
                            kill $!; wait $! || true; cat log table.csv
                            k wait --for=jsonpath='{.status.phase}'=Suspended swarmtask/$(sed -n 's/^task: //p' log) --timeout=2m
                            """)
                    .says("is suspended", "The table with 3 rows",
                            "in/0.jpg,Completed," + seller + " 100,51.35,,not checked",
                            "in/1.jpg,Completed," + seller + " 101,92.35,,not checked");
        } finally {
            terminal.ok("run_service_on cpu; await_service");
        }
    }

    @Tag("thorough")
    @Test
    void afterCtrlCAJobWithOneMorePhotoPaysOnlyForThatPhoto() throws IOException {
        interruptPhotos("Beech Optics");
        receipt("Elm Bakery", "12.45").writePhoto(answered("new.jpg", "Elm Bakery", "12.45"), 0);

        terminal.ok("extract").says("1 of 4 rows is to check: in/1.jpg").doesNotSay("not checked");
        assertEquals(4, provider.served.size());
    }

    @Tag("thorough")
    @Test
    void ctrlCWritesTheAnswersAndTheNextRunChecksThemWithoutACall() throws IOException {
        interruptPhotos("Spruce Cycles");

        terminal.ok("extract --output table.csv; cat table.csv")
                .says("goes on from where it was interrupted", "1 of 3 rows is to check: in/1.jpg")
                .doesNotSay("not checked");
        assertEquals(3, provider.served.size());
    }

    @Tag("thorough")
    @Test
    void pdfsWithTextAndFindingsFetchNoModel() throws IOException {
        receipt("Walnut Office", "66.15").writePdf(answered("text.pdf", "Walnut Office", "66.15"));

        terminal.ok("forget_models; extract; swarm knowledge add 'Totals are gross.'; swarm knowledge search totals")
                .says(CLEAN, "Only words were compared");

        terminal.ok("swarm model list").says("OnDemand").doesNotSay("Ready").doesNotSay("Loading").doesNotSay("Failed");
    }
}
