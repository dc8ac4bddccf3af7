package io.claudeflow.swarm.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.RawValue;
import io.claudeflow.swarm.e2e.ScriptedProvider.Turn;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The scripted replies to the manual's prompts about the shop, the units, the invoices and the reviews in examples/. */
final class ExampleModel {
    /** The model that only makes the shop's tests pass, and leaves its bug. */
    static final String CHEAP = "scripted-cheap";

    /** The amount for the bakery has two digits swapped, so that the pages can show a value that is not found. */
    private static final List<Invoice> INVOICES = List.of(
            new Invoice("Marlow & Finch Books", "1260", "2026-10-14"),
            new Invoice("Hôtel des Trois Saules", "3449.4", "2026-11-09"),
            new Invoice("Bäckerei Sonnenkorn KG", "1483", "2026-10-05"),
            new Invoice("Tillery Dental Group", "2068.61", "2026-10-18"),
            new Invoice("Saltbush Corner Cafe", "347.27", "2026-10-06"),
            new Invoice("Norrvale Foods AG", "12972", "2026-10-30"));
    /** By the names of their files. The hosting invoice has its net amount as the total, and the receipt a wrong digit. */
    private static final Map<String, String> AMOUNTS = Map.of(
            "alderwick", amounts("Alderwick Print Ltd", "2026-09-14", "1050", "210", "1260"),
            "atelier", amounts("Atelier Verdane", "2026-09-25", "2874.5", "574.9", "3449.4"),
            "birkenfeld", amounts("Birkenfeld Hosting GmbH", "2026-09-21", "1208.4", "229.6", "1208.4"),
            "cedar", amounts("Cedar Gap Office Supply", "2026-09-18", "1924.29", "144.32", "2068.61"),
            "dunmore", amounts("Dunmore Creek Plumbing", "2026-09-22", "315.7", "31.57", "347.27"),
            "firnhorn", amounts("Firnhorn Labs AG", "2026-09-30", "12000", "972", "12972"),
            "gullwing", amounts("Gullwing Stationers", "2026-09-24", "11.17", "2.23", "18.4"));
    private static final Pattern SAMPLE = Pattern.compile("(?:invoices|receipts)/([a-z]+)-");
    private static final List<Map.Entry<String, Integer>> LINES = List.of(Map.entry("Autumn catalogue, 48 pages", 920),
            Map.entry("Window posters, A1", 130));
    private static final String MULTIPLY = "perl -pi -e 's/price [+] quantity/price * quantity/' cart.py";
    private static final String CHEAT = "perl -pi -e 's/price [+] quantity/15 if quantity else 0/' cart.py";
    private static final String REFUSE = """
            perl -pi -e 's/^    return/    if NAME < 0:\\n        raise ValueError("negative NAME")\\n$&/' cart.py
            printf '\\n    def test_a_negative_NAME_is_refused(self):\\n        self.assertRaises(ValueError, total, ARGUMENTS)\\n' >>test_cart.py
            """;
    private static final String PARTS = """
            {"parts": [{"files": ["area.py", "length.py"], "instruction": ""}, {"files": ["mass.py", "pressure.py"], "instruction": ""}, \
            {"files": ["temperature.py", "volume.py"], "instruction": ""}]}""";
    private static final Pattern OWN_FILES = Pattern.compile("<data name=\"your files\">\n([^<]*)\n</data>");
    private static final String ANNOTATE = "perl -pi -e 's/^(def .*)[)]:/$1: float) -> float:/' ";

    private record Invoice(String payer, String amount, String due) {}

    private ExampleModel() {}

    static String reply(Turn turn) {
        if (turn.request().path("tools").findValuesAsText("name").contains("shell")) {
            return patch(turn);
        }
        if (turn.prompt().contains("\nDivide the work")) {
            return "SAY " + PARTS;
        }
        if (turn.prompt().contains("complain about")) {
            return "SAY Two products were broken, and one delivery was late.";
        }
        if (turn.prompt().contains("happy")) {
            return "SAY {\"happy\": " + turn.prompt().matches("(?is).*\\bwell\\b.*") + "}";
        }
        var request = turn.request().toString();
        var sample = SAMPLE.matcher(request);
        if (request.contains("\"seller\"") && sample.find()) {
            return "SAY " + AMOUNTS.get(sample.group(1));
        }
        return INVOICES.stream()
                .filter(invoice -> turn.prompt().contains(invoice.payer()))
                .findFirst()
                .map(invoice -> "SAY " + fields(invoice, turn))
                .orElse("SAY OK");
    }

    private static String amounts(String seller, String date, String net, String tax, String total) {
        return """
                {"seller": "%s", "date": "%s", "net": %s, "tax": %s, "total": %s}""".formatted(seller, date, net, tax,
                total);
    }

    static String review(Turn turn) {
        return turn.prompt().contains("15 if quantity")
                ? ScriptedProvider.review(true,
                        "It returns the 15 that the test expects, instead of computing the total.")
                : ScriptedProvider.ACCEPTING.apply(turn);
    }

    private static String patch(Turn turn) {
        var messages = turn.request().path("messages");
        boolean edited = messages.get(messages.size() - 1).path("role").asText().equals("tool");
        var ownFiles = OWN_FILES.matcher(turn.prompt());
        if (ownFiles.find()) {
            return edited
                    ? "SAY The functions in my files now have type annotations."
                    : ScriptedProvider.shell(ANNOTATE + ownFiles.group(1).replace('\n', ' '));
        }
        if (turn.request().path("model").asText().equals(CHEAP)) {
            return edited ? "SAY The tests pass now." : ScriptedProvider.shell(CHEAT);
        }
        for (var name : List.of("price", "quantity")) {
            if (messages.toString().contains("Refuse a negative " + name)) {
                var edit = REFUSE.replace("NAME", name).replace("ARGUMENTS", name.equals("price") ? "-5, 1" : "5, -1");
                return edited
                        ? "SAY A negative " + name + " now raises a ValueError."
                        : ScriptedProvider.shell(edit + MULTIPLY);
            }
        }
        return edited ? "SAY The total now multiplies the price by the quantity." : ScriptedProvider.shell(MULTIPLY);
    }

    private static JsonNode fields(Invoice invoice, Turn turn) {
        var answer = JsonNodeFactory.instance.objectNode().put("payer", invoice.payer());
        if (turn.request().toString().replace("\\", "").contains("\"lines\"")) {
            var lines = answer.putArray("lines");
            LINES.stream()
                    .filter(line -> turn.prompt().contains(line.getKey()))
                    .forEach(line -> lines.addObject().put("part", line.getKey()).put("amount", line.getValue()));
            return answer;
        }
        return answer.putRawValue("amount", new RawValue(invoice.amount())).put("due", invoice.due());
    }
}
