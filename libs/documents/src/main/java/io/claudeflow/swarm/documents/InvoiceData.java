package io.claudeflow.swarm.documents;

/**
 * The passage that stands for the XML inside a Factur-X, ZUGFeRD or XRechnung PDF. It is an outline with lines such as
 * {@code GrandTotalAmount: 529.87}. The line items that the pages show too come last. A model does not get these, because they would cost tokens,
 * and because a list that is read in parts would have each of them twice.
 */
public final class InvoiceData {
    public static final String HEADING = "These are the data of the electronic invoice. They prevail where they differ from the pages.\n";
    /** Begins the part that only the lookup gets. */
    public static final String SHOWN_ITEMS = "\nThese line items are on the pages too.\n";
    /** The name of each line item in the outline. */
    public static final String ITEM = "LineItem";

    private InvoiceData() {}

    public static boolean isIn(Passage passage) {
        return !passage.file().isEmpty() && passage.text().startsWith(HEADING);
    }

    /** Returns what a model gets of any passage. */
    static String forModel(Passage passage) {
        int end = isIn(passage) ? passage.text().indexOf(SHOWN_ITEMS) : -1;
        return end < 0 ? passage.text() : passage.text().substring(0, end);
    }
}
