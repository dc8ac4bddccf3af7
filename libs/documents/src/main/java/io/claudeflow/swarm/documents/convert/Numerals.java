package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.EnglishNumbers;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the number of a paragraph in one of Word's formats (ECMA-376 part 1, 17.18.59). */
final class Numerals {
    static final String APPROXIMATED = "some paragraphs are numbered in a format that is not supported, so the model got their numbers as digits";
    /** It also bounds the length of a number whose letter is repeated. */
    private static final int MAX_WITHOUT_DIGITS = 32_767;
    private static final List<String> ROMAN = List.of("M CM D CD C XC L XL X IX V IV I".split(" "));
    private static final List<Integer> ROMAN_VALUES = List.of(1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1);
    private static final String LATIN = "abcdefghijklmnopqrstuvwxyz";
    private static final String RUSSIAN = "абвгдежзиклмнопрстуфхцчшщыэюя";
    private static final String CHINESE = "〇一二三四五六七八九";

    private Numerals() {}

    /**
     * Falls back to digits, with a warning.
     *
     * @param format a name, or a sample such as "001, 002, 003, ..."
     * @param language a tag such as en-US; empty: English
     */
    static String write(int number, String format, String language, Consumer<String> warnings) {
        var digits = Integer.toString(number);
        var text = switch (format) {
            case "none", "bullet" -> "";
            case "", "decimal", "decimalHalfWidth" -> digits;
            case "decimalZero" -> padded(digits, 2);
            case String sample when sample.matches("0{1,9}1,.*") -> padded(digits, sample.indexOf(','));
            case "decimalFullWidth", "decimalFullWidth2" ->
                digits.chars().mapToObj(digit -> Character.toString(digit - '0' + '０')).collect(Collectors.joining());
            case "numberInDash" -> "- " + digits + " -";
            case "hex" -> Integer.toHexString(number).toUpperCase(Locale.ROOT);
            case "ordinal" -> ordinal(number, language);
            default -> number < 1 || number > MAX_WITHOUT_DIGITS ? null : withoutDigits(number, format, language);
        };
        if (text == null) {
            warnings.accept(APPROXIMATED);
            return digits;
        }
        return text;
    }

    private static @Nullable String withoutDigits(int number, String format, String language) {
        return switch (format) {
            case "upperRoman" -> roman(number);
            case "lowerRoman" -> roman(number).toLowerCase(Locale.ROOT);
            case "lowerLetter" -> repeated(number, LATIN);
            case "upperLetter" -> repeated(number, LATIN).toUpperCase(Locale.ROOT);
            case "russianLower" -> repeated(number, RUSSIAN);
            case "russianUpper" -> repeated(number, RUSSIAN).toUpperCase(Locale.ROOT);
            case "chicago" -> repeated(number, "*†‡§");
            case "cardinalText" -> isEnglish(language) ? capitalized(EnglishNumbers.cardinal(number)) : null;
            case "ordinalText" -> isEnglish(language) ? capitalized(EnglishNumbers.ordinal(number)) : null;
            case "decimalEnclosedCircle" -> enclosed(number, '①');
            case "decimalEnclosedParen" -> enclosed(number, '⑴');
            case "decimalEnclosedFullstop" -> enclosed(number, '⒈');
            case "ideographTraditional" -> number > 10 ? Integer.toString(number) : repeated(number, "甲乙丙丁戊己庚辛壬癸");
            case "chineseCounting", "chineseCountingThousand", "japaneseCounting", "taiwaneseCounting",
                    "taiwaneseCountingThousand" ->
                number < 100 ? chinese(number) : null;
            default -> null;
        };
    }

    private static boolean isEnglish(String language) {
        return language.isEmpty() || language.startsWith("en");
    }

    private static @Nullable String ordinal(int number, String language) {
        if (isEnglish(language)) {
            int last = number / 10 % 10 == 1 || number % 10 > 3 ? 0 : number % 10;
            return number + List.of("th", "st", "nd", "rd").get(last);
        }
        return switch (Locale.forLanguageTag(language).getLanguage()) {
            case "de", "cs", "da", "fi", "hu", "nb", "pl", "sk", "tr" -> number + ".";
            case "fr" -> number + (number == 1 ? "er" : "e");
            case "es", "pt" -> number + "º";
            default -> null;
        };
    }

    private static String roman(int number) {
        var text = new StringBuilder();
        int rest = number;
        for (int at = 0; at < ROMAN.size(); at++) {
            text.repeat(ROMAN.get(at), rest / ROMAN_VALUES.get(at));
            rest %= ROMAN_VALUES.get(at);
        }
        return text.toString();
    }

    /** After z come aa and bb. */
    private static String repeated(int number, String alphabet) {
        return String.valueOf(alphabet.charAt((number - 1) % alphabet.length()))
                .repeat((number - 1) / alphabet.length() + 1);
    }

    private static String enclosed(int number, char one) {
        return number > 20 ? Integer.toString(number) : Character.toString(one + number - 1);
    }

    private static String chinese(int number) {
        return (CHINESE.charAt(number / 10) + "十" + CHINESE.charAt(number % 10)).replaceAll("^〇十|^一|〇$", "");
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private static String padded(String digits, int width) {
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }
}
