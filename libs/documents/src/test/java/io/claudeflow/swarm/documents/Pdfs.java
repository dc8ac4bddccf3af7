package io.claudeflow.swarm.documents;

import java.nio.charset.StandardCharsets;

/** Makes PDFs from the operators of their pages. */
final class Pdfs {
    private Pdfs() {}

    static String text(int left, int bottom, String text) {
        return "BT /F 10 Tf %d %d Td (%s) Tj ET\n".formatted(left, bottom, text);
    }

    /** A black picture. */
    static String picture(int left, int bottom, int width, int height) {
        return "q %d 0 0 %d %d %d cm /P Do Q\n".formatted(width, height, left, bottom);
    }

    static byte[] of(String... pages) {
        return annotated("", pages);
    }

    /** The page is 600 by 800 points. /J is a picture in JPEG 2000, /D a damaged one, and /W has enough pixels for a word. */
    static byte[] annotated(String annotations, String... pages) {
        var picture = "%d 0 obj <</Subtype/Image/Width 1/Height 1/ColorSpace/DeviceGray/BitsPerComponent 8/Filter/%s/Length 3>> stream\n00>\nendstream endobj\n";
        var file = new StringBuilder("%PDF-1.7\n1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj\n")
                .append(picture.formatted(3, "ASCIIHexDecode"))
                .append(picture.formatted(4, "JPXDecode"))
                .append(picture.formatted(5, "DCTDecode"))
                .append("6 0 obj <</Subtype/Image/Width 80/Height 16/ColorSpace/DeviceGray/BitsPerComponent 1/Length 160>> stream\n")
                .append("\0".repeat(160))
                .append("\nendstream endobj\n");
        var references = new StringBuilder();
        for (int at = 1; at <= pages.length; at++) {
            references.append(at).append("0 0 R ");
            file.append(
                    """
                            %d0 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 600 800]/Contents %d1 0 R/Annots[%s]
                            /Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>/XObject<</P 3 0 R/J 4 0 R/D 5 0 R/W 6 0 R>>>>>> endobj
                            %d1 0 obj <</Length %d>> stream
                            %s
                            endstream endobj
                            """
                            .formatted(at, at, annotations, at, pages[at - 1].length(), pages[at - 1]));
        }
        return (file + "2 0 obj <</Type/Pages/Count " + pages.length + "/Kids[" + references
                + "]>> endobj\ntrailer <</Root 1 0 R>>\n%%EOF\n")
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
