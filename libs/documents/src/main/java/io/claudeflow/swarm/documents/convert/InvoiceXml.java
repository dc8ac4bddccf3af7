package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.InvoiceData;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.poi.util.XMLHelper;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Turns the XML of an electronic invoice into {@link InvoiceData}. It reads both syntaxes of EN 16931: UN/CEFACT's CII, and UBL. */
final class InvoiceXml {
    private static final Pattern FILE_NAME = Pattern
            .compile("(?is)(factur-x|zugferd-invoice|xrechnung|order-x|ubl-invoice[-.\\d]*)\\.xml");
    private static final int MAX_BYTES = 32 << 20;
    /** Embedded files, signatures, and the names of the standard's versions. */
    private static final Pattern LEFT_OUT = Pattern
            .compile(
                    ".*(?:BinaryObject|DocumentContext)|UBLExtensions|Signature|(?:UBLVersion|Customization|Profile)ID");
    private static final Pattern LINE_ITEM = Pattern
            .compile("IncludedSupplyChainTradeLineItem|InvoiceLine|CreditNoteLine");
    /** These words make the names of CII long, and tell a reader nothing. */
    private static final Pattern FILLER = Pattern
            .compile("Applicable|Specified|SupplyChain|Included|Associated|Header|Trade(?=\\p{Lu})");
    private static final Pattern ITEM_TOTAL = Pattern.compile("Line(?:Total|Extension)Amount: (\\S+)");
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final Pattern NUMBER_LABEL = Pattern.compile(".*(?:Amount|Quantity|Percent)");
    private static final Pattern LONG_FRACTION = Pattern.compile("-?\\d+\\.\\d{3,}");
    private static final Pattern TRAILING_ZEROS = Pattern.compile("\\.?0+$");
    private static final List<String> UNIT_ATTRIBUTES = List.of("currencyID", "unitCode", "schemeID");
    private static final Pattern UNIT = Pattern.compile("[A-Z]\\w{1,5}");
    private static final Pattern COMPACT_DATE = Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d)$");
    /** A number on a page, whose thousands may be separated by spaces. */
    private static final List<Pattern> NUMERALS = List.of(Pattern.compile("\\d[\\d.,'’]*+"),
            Pattern.compile("\\d{1,3}(?:\\h\\d{3})++[\\d.,]*+"));

    private final List<String> items = new ArrayList<>();
    /** By the names of elements, most of which occur many times. */
    private final Map<String, Tag> tags = new HashMap<>();

    private record Tag(String shortName, boolean isLineItem, boolean isLeftOut) {}

    private InvoiceXml() {}

    static boolean hasName(String fileName) {
        return FILE_NAME.matcher(fileName).matches();
    }

    /** @param pages the text of the PDF's pages */
    static String read(InputStream xml, List<String> pages) throws IOException {
        var invoice = new InvoiceXml();
        var text = new StringBuilder(InvoiceData.HEADING);
        invoice.children(parse(xml)).forEach(child -> invoice.write(child, "", "", text));
        var numbers = pages.stream()
                .flatMap(page -> NUMERALS.stream().flatMap(numeral -> numeral.matcher(page).results()))
                .map(MatchResult::group)
                .map(InvoiceXml::significantDigits)
                .collect(Collectors.toSet());
        var shown = invoice.items.stream()
                .collect(Collectors.partitioningBy(item -> isShown(item, numbers), Collectors.joining()));
        return text + shown.get(false) + InvoiceData.SHOWN_ITEMS + shown.get(true);
    }

    private static Element parse(InputStream xml) throws IOException {
        try {
            return XMLHelper.newDocumentBuilder()
                    .parse(new ByteArrayInputStream(xml.readNBytes(MAX_BYTES)))
                    .getDocumentElement();
        } catch (SAXException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static boolean isShown(String item, Set<String> numbers) {
        return ITEM_TOTAL.matcher(item)
                .results()
                .map(total -> significantDigits(total.group(1)))
                .allMatch(digits -> digits.isEmpty() || numbers.contains(digits));
    }

    /** They are the same in each notation of a number. */
    private static String significantDigits(String number) {
        var digits = new StringBuilder();
        int end = 0;
        for (char sign : number.toCharArray()) {
            if (sign >= (digits.isEmpty() ? '1' : '0') && sign <= '9') {
                digits.append(sign);
                end = sign == '0' ? end : digits.length();
            }
        }
        return digits.substring(0, end);
    }

    /** @param path the names of the elements around it that have no other child, and so share its line */
    private void write(Element element, String indent, String path, StringBuilder text) {
        var children = children(element);
        var tag = tag(element);
        if (tag.isLineItem()) {
            var item = new StringBuilder(InvoiceData.ITEM + "\n");
            children.forEach(child -> write(child, " ", "", item));
            items.add(item.toString());
            return;
        }
        var name = path + tag.shortName();
        if (children.isEmpty() && element.getElementsByTagName("*").item(0) == null) {
            writeValue(element, indent + name.replace("/DateTimeString", ""), text);
        } else if (children.size() == 1) {
            write(children.getFirst(), indent, name + "/", text);
        } else if (!children.isEmpty()) {
            text.append(indent).append(name).append('\n');
            children.forEach(child -> write(child, indent + " ", "", text));
        }
    }

    private static void writeValue(Element element, String label, StringBuilder text) {
        var value = BLANKS.matcher(element.getTextContent().strip()).replaceAll(" ");
        if (value.isEmpty()) {
            return;
        }
        if (element.getLocalName().contains("Date")) {
            value = COMPACT_DATE.matcher(value).replaceFirst("$1-$2-$3");
        } else if (LONG_FRACTION.matcher(value).matches() && NUMBER_LABEL.matcher(label).matches()) {
            // A quantity of 1.000 would be a thousand for a German reader.
            value = TRAILING_ZEROS.matcher(value).replaceFirst("");
        }
        text.append(label);
        for (var attribute : UNIT_ATTRIBUTES) {
            var code = element.getAttribute(attribute);
            if (!code.isEmpty() && UNIT.matcher(code).matches()) {
                text.append(" (").append(code).append(')');
            }
        }
        text.append(": ").append(value).append('\n');
    }

    private List<Element> children(Element parent) {
        var children = new ArrayList<Element>();
        for (var node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && !tag(child).isLeftOut()) {
                children.add(child);
            }
        }
        return children;
    }

    private Tag tag(Element element) {
        return tags.computeIfAbsent(element.getLocalName(), name -> new Tag(FILLER.matcher(name).replaceAll(""),
                LINE_ITEM.matcher(name).matches(), LEFT_OUT.matcher(name).matches()));
    }
}
