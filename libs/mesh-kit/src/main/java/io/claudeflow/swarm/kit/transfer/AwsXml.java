package io.claudeflow.swarm.kit.transfer;

import java.io.IOException;
import java.net.HttpURLConnection;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Reads the answers of S3 and of its token service. */
final class AwsXml {
    private AwsXml() {}

    static Element read(HttpURLConnection response) throws IOException {
        try (var in = response.getInputStream()) {
            var parsers = DocumentBuilderFactory.newDefaultInstance();
            parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            return parsers.newDocumentBuilder().parse(in).getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(response.getURL().getHost() + " does not answer as S3 does: " + e.getMessage(), e);
        }
    }

    /** The text of the first element with that name; empty: there is none. */
    static String text(Element parent, String name) {
        var found = parent.getElementsByTagName(name);
        return found.getLength() == 0 ? "" : found.item(0).getTextContent();
    }
}
