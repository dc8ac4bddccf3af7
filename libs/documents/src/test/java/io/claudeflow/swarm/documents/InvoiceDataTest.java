package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.documents.source.Lookup;
import io.claudeflow.swarm.documents.source.MissingRows;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocumentNameDictionary;
import org.apache.pdfbox.pdmodel.PDEmbeddedFilesNameTreeNode;
import org.apache.pdfbox.pdmodel.common.filespecification.PDComplexFileSpecification;
import org.apache.pdfbox.pdmodel.common.filespecification.PDEmbeddedFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class InvoiceDataTest {
    private static final DocumentReader.Options AS_TEXT = new DocumentReader.Options(false, false, 0);
    private static final byte[] PAGE = Pdfs.of(Pdfs.text(50, 700, "Invoice R-4711 of 04/03/2024, order 9912")
            + Pdfs.text(50, 680, "Bolts") + Pdfs.text(300, 680, "1 250,00") + Pdfs.text(50, 660, "Total 1 487,50")
            + Pdfs.text(50, 640, "IBAN DE89 3704 0044 0532 0130 00"));
    private static final String CII = """
            <r:CrossIndustryInvoice xmlns:r="urn:r" xmlns="urn:a">
              <r:ExchangedDocumentContext><ID>urn:cen.eu:en16931:2017</ID></r:ExchangedDocumentContext>
              <r:ExchangedDocument><ID>R-4711</ID><TypeCode>380</TypeCode>
                <IssueDateTime><DateTimeString format="102">20240304</DateTimeString></IssueDateTime></r:ExchangedDocument>
              <r:SupplyChainTradeTransaction>
                <IncludedSupplyChainTradeLineItem><Name>Bolts</Name><BilledQuantity unitCode="H87">50.000</BilledQuantity>
                  <LineTotalAmount>1250.00</LineTotalAmount></IncludedSupplyChainTradeLineItem>
                <AdditionalReferencedDocument><AttachmentBinaryObject>QUJD</AttachmentBinaryObject></AdditionalReferencedDocument>
                <PayeePartyCreditorFinancialAccount><IBANID>DE89370400440532013000</IBANID></PayeePartyCreditorFinancialAccount>
                <SellerTradeParty><Name>Acme GmbH</Name></SellerTradeParty>
                <GrandTotalAmount currencyID="EUR">1487.50</GrandTotalAmount>
              </r:SupplyChainTradeTransaction>
            </r:CrossIndustryInvoice>""";
    private static final String DATA = "\n\n# File: factur-x.xml\n\n" + InvoiceData.HEADING + """
            ExchangedDocument
             ID: R-4711
             TypeCode: 380
             IssueDateTime: 2024-03-04
            Transaction
             PayeePartyCreditorFinancialAccount/IBANID: DE89370400440532013000
             SellerParty/Name: Acme GmbH
             GrandTotalAmount (EUR): 1487.50
            """;
    private static final String OF_THE_PAGE = """
            {"number": "R-4711", "order": "9912", "date": "2024-03-04", "total": 1487.5, "iban": "DE89370400440532013000",
             "lines": [{"text": "Bolts", "amount": 1250}]}""";

    private final List<String> warnings = new ArrayList<>();

    @AutoClose
    private final DocumentReader reader = new DocumentReader(() -> true, warnings::add);

    private static FileVersion invoice(String xml) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var pdf = Loader.loadPDF(PAGE)) {
            var file = new PDComplexFileSpecification();
            file.setFile("factur-x.xml");
            file.setEmbeddedFile(
                    new PDEmbeddedFile(pdf, new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8))));
            var files = new PDEmbeddedFilesNameTreeNode();
            files.setNames(Map.of("factur-x.xml", file));
            var names = new PDDocumentNameDictionary(pdf.getDocumentCatalog());
            names.setEmbeddedFiles(files);
            pdf.save(bytes);
        }
        return FileVersion.of(bytes.toByteArray());
    }

    private Lookup lookUp(String answer, String xml) throws IOException {
        return Lookup.inDocument(Json.read(answer, JsonNode.class), MissingNode.getInstance(),
                reader.passages("a.pdf", invoice(xml), AS_TEXT));
    }

    @Test
    void aModelGetsTheDataBesideThePagesOrBesideThePdf() throws IOException {
        var takesPdf = new DocumentReader.Options(true, false, 0);
        var file = invoice(CII);

        assertEquals(reader.read("a.pdf", FileVersion.of(PAGE), AS_TEXT).text() + DATA,
                reader.read("a.pdf", file, AS_TEXT).text());
        assertEquals("It is attached, as application/pdf." + DATA, reader.read("a.pdf", file, takesPdf).text());
        assertEquals(2, reader.passages("a.pdf", file, takesPdf).size());
        assertEquals(List.of(), warnings);
    }

    @Test
    void aModelGetsALineItemThatThePagesDoNotShow() throws IOException {
        var text = reader.read("a.pdf", invoice(CII.replace("1250.00", "1350.00")), AS_TEXT).text();

        assertTrue(text.endsWith("LineItem\n Name: Bolts\n BilledQuantity (H87): 50\n LineTotalAmount: 1350.00\n"),
                text);
    }

    @Test
    void theKeyOfAKeptAnswerDoesNotDependOnTheData() throws IOException {
        assertEquals(reader.textDigest("a.pdf", FileVersion.of(PAGE), AS_TEXT),
                reader.textDigest("a.pdf", invoice(CII), AS_TEXT));
    }

    @Test
    void theDataHaveValuesAndTheOrderOfADateButTheirCodesDoNotCount() throws IOException {
        var lookup = lookUp("{\"seller\": \"Acme GmbH\", \"date\": \"2024-03-04\", \"a\": 380, \"b\": 20240304}", CII);

        assertEquals("factur-x.xml", Objects.requireNonNull(lookup.found().get("/seller")).file());
        assertEquals(Map.of(), lookup.openDates());
        assertEquals(List.of("/a", "/b"), lookup.missing());
    }

    @Test
    void aValueOfThePagesIsToCheckIfTheDataHaveAnother() throws IOException {
        var reason = "it is not in factur-x.xml, which prevails over the pages and has ";

        assertEquals(List.of(), lookUp(OF_THE_PAGE, CII).missing());
        assertEquals(Map.of("/total", reason + "1587.50"), lookUp(OF_THE_PAGE, CII.replace("1487", "1587")).doubts());
        assertEquals(Map.of("/date", reason + "2024-03-05"),
                lookUp(OF_THE_PAGE, CII.replace("0304<", "0305<")).doubts());
        assertEquals(List.of("/iban"), lookUp(OF_THE_PAGE, CII.replace("DE89", "DE77")).missing());
        assertEquals(List.of("/lines/0/amount"), lookUp(OF_THE_PAGE, CII.replace("1250", "1350")).missing());
        assertEquals(List.of(), lookUp(OF_THE_PAGE.replace("1487", "1587"), CII.replace("1487", "1587")).missing());
    }

    @Test
    void theSyntaxUblIsComparedToo() throws IOException {
        var ubl = """
                <Invoice xmlns="urn:u"><ID>R-4712</ID><IssueDate>2024-03-04</IssueDate>
                <LegalMonetaryTotal><PayableAmount>1487.5</PayableAmount></LegalMonetaryTotal></Invoice>""";

        assertEquals(List.of("/number"), lookUp("{\"number\": \"R-4711\", \"total\": 1487.5}", ubl).missing());
    }

    @Test
    void theLineItemsOfTheDataAreNoMissingRows() throws IOException {
        assertEquals(List.of(), MissingRows.in(Json.read(OF_THE_PAGE, JsonNode.class), MissingNode.getInstance(),
                reader.passages("a.pdf", invoice(CII), AS_TEXT)));
    }

    @Test
    void thePagesAreReadIfTheDataAreDamaged() throws IOException {
        assertTrue(reader.read("a.pdf", invoice("<Invoice>"), AS_TEXT).text().contains("R-4711"));
        assertTrue(warnings.getFirst().startsWith("to check: factur-x.xml is damaged"), warnings.toString());
    }
}
