package io.claudeflow.swarm.documents.source;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The order of day and month that is usual in the country from which a document seems to come. */
enum UsualDateOrder {
    DAY_FIRST,
    MONTH_FIRST,
    /** The document shows no country, or countries with different orders. */
    UNKNOWN;

    /** Countries that write the year first, or that use both orders, as Canada does, are left out. */
    private static final Pattern DAY_FIRST_CURRENCY = Pattern.compile("[€£₹₺₪฿]|(?<!\\p{L})(?:(?:R|A|AU|NZ|S|HK)\\$|"
            + "(?:EUR|GBP|CHF|INR|AUD|NZD|SGD|HKD|MYR|BRL|MXN|ARS|IDR|AED|PLN|CZK|DKK|NOK|zł|Kč)(?!\\p{L})|(?:RM|Rp|Rs\\.?)(?= ?\\d+[.,]\\d|\\)))");
    /** A state with the first digit of its ZIP codes. ID, IN and OR also label numbers, as in "Customer ID 48213", so they need two digits. */
    private static final Pattern US_ADDRESS = Pattern.compile("(?<=[\\p{L},] )(?=[A-Z]{2},? \\d{5}(?!\\d|[.,]\\d))(?:"
            + "(?:CT|M[AE]|N[HJ]|RI|VT),? 0|(?:NY|PA),? 1|(?:DC|MD|NC|SC|VA|WV),? 2|(?:AL|FL|GA|MS|TN),? 3|(?:KY|MI|OH),? 4|"
            + "(?:IA|M[NT]|ND|SD|WI),? 5|(?:IL|KS|MO|NE),? 6|(?:AR|LA|OK|TX),? 7|(?:AZ|CO|N[MV]|UT|WY),? 8|(?:AK|CA|HI|WA),? 9|"
            + "ID,? 83|IN,? 4[67]|OR,? 97)\\d+");
    private static final Pattern UNITED_STATES = Pattern.compile("\\b(?:USA|(?i:United States))\\b");
    /** These show that a party is abroad, and the sender's address may be the foreign one. */
    private static final Pattern FOREIGN_TO_US = Pattern
            .compile("\\b(?:VAT|GST|GSTIN|HST|ABN|IBAN|SWIFT|BIC|IVA|TVA)\\b");

    static UsualDateOrder of(List<Section> file) {
        long addresses = file.stream()
                .flatMap(section -> US_ADDRESS.matcher(section.text).results())
                .map(MatchResult::group)
                .distinct()
                .limit(2)
                .count();
        if (has(file, DAY_FIRST_CURRENCY)) {
            return addresses == 0 && !has(file, UNITED_STATES) ? DAY_FIRST : UNKNOWN;
        }
        return addresses > 1 || addresses == 1 && !has(file, FOREIGN_TO_US) ? MONTH_FIRST : UNKNOWN;
    }

    private static boolean has(List<Section> file, Pattern sign) {
        return file.stream().anyMatch(section -> sign.matcher(section.text).find());
    }

    /** Returns the doubt about a date with two readings that an answer has read in this order. */
    String doubtAbout(DateOrder order) {
        if (this == UNKNOWN) {
            return DateOrder.OPEN;
        }
        return this == (order.dayFirst() ? DAY_FIRST : MONTH_FIRST) ? DateOrder.USUAL : DateOrder.UNUSUAL;
    }
}
