package io.claudeflow.swarm.documents.source;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the wanted dates in the sections of one file, after it has learned the file's order of day and month from them. */
final class DateSearch {
    private static final String END = "(?!\\d|[.,:]\\d)";
    /** In a recognised text, a date may run into its time, as in 09/02/201811:40. */
    private static final String END_OR_TIME = "(?:" + END + "|(?<=\\d\\d)(?=[0-2]\\d:[0-5]\\d))";
    private static final String GAP = "[\\s.,/'’-]{0,4}+";
    private static final String DAY = "(?<day>\\d\\d?+)(?:st|nd|rd|th|er|º|°)?";
    private static final String NAME = "(?<name>[\\p{L}\\p{M}]{3,20}+)";
    private static final String YEAR = "(?:" + GAP
            + "(?:del? )?(?<year>\\d{4}|(?<!\\s\\s)\\d\\d(?!,? \\d{4}\\b| \\p{L}{3}\\b))" + END + ")?";
    private static final DateForm NUMERIC = DateForm.of(
            "(\\d{1,4}+) ?([-./–‐‑−\u00ad]| (?=\\d\\d \\d{4})) ?(\\d\\d?) ?\\2 ?(\\d{4}|\\d\\d?)" + END_OR_TIME,
            (text, digits, end) -> digits <= 4 && DateForm.mayHaveNumbers(text, end, 2));
    private static final DateForm YEAR_FIRST = DateForm.of(
            "(\\d{4})(?: ?[年년] ?|(?=\\d{4}(?!\\d)))(\\d\\d?+)(?: ?[月월] ?)?(\\d\\d?)[日일]?" + END,
            (_, digits, _) -> digits == 4 || digits == 8);
    private static final DateForm WITHOUT_YEAR = DateForm.of("(\\d\\d?)(/|\\.(?=\\d\\d?\\.))(\\d\\d?)(?!\\d|[.,/]\\d)",
            (text, digits, end) -> digits <= 2 && "/.".indexOf(Characters.at(text, end)) >= 0);
    /** Austrian statements write 19.03 for a day. It may as well be an amount or a time, so it shows no order. */
    private static final DateForm WITHOUT_LAST_DOT = DateForm.of("(\\d\\d)(\\.)(\\d\\d)(?=\\h+\\p{L})",
            (text, digits, end) -> digits == 2 && Characters.at(text, end) == '.');
    private static final DateForm DAY_AND_NAME = DateForm.of(DAY + GAP + "(?:de |d['’]|of |day of )?" + NAME + YEAR,
            (text, digits, end) -> digits <= 2 && DateForm.mayHaveName(text, end));
    private static final DateForm NAME_AND_DAY = DateForm.ofNameFirst(
            NAME + GAP + DAY + "(?!\\d|[.,:]\\d{1,3}\\b)" + YEAR,
            (_, digits, _) -> digits <= 2);
    private static final DateForm YEAR_AND_NAME = DateForm.of(
            "(?<year>\\d{4})" + GAP + "(?:m\\. )?" + NAME + GAP + DAY + END + "(?!,? \\d{4})",
            (text, digits, end) -> digits == 4 && DateForm.mayHaveName(text, end));
    private static final DateForm NAME_AND_YEAR = DateForm.ofNameFirst(
            NAME + GAP + "(?<year>(?:19|20)\\d\\d|(?<=['’])\\d\\d)" + END,
            (text, digits, end) -> digits == 4 || digits == 2 && "'’".indexOf(Characters.at(text, end - 3)) >= 0);
    private static final List<DateForm> MONTH_IN_DIGITS = List.of(
            DateForm.of("(?<month>0[1-9]|1[0-2])[/.](?<year>(?:19|20)\\d\\d)(?![-/]?\\w|[.,:]\\d)",
                    (text, digits, end) -> digits == 2 && "/.".indexOf(Characters.at(text, end)) >= 0),
            DateForm.of("(?<year>(?:19|20)\\d\\d)[-/](?<month>0[1-9]|1[0-2])(?![-/]?\\w|[.,:]\\d)",
                    (_, digits, _) -> digits == 4));
    private static final Pattern NEXT_NAME = Pattern.compile("\\h\\p{Lu}\\p{L}*+");
    private static final Pattern TIME = DateForm.pattern(
            "\\D{1,8}([01]?\\d|2[0-3])[:h]([0-5]\\d)(?::\\d\\d)?(?:\\h?([ap])\\.?m\\b)?");
    private static final int MONTHS = 12;
    private static final int DAYS = 31;
    private static final int LEAP_YEAR = 2000;
    private static final int YEAR_DIGITS = 4;
    private static final int MIDDLE_OF_MONTH = 15;
    /** Two digits before so many different names are the year of a table's rows. */
    private static final int NAMES_AFTER_A_YEAR = 3;

    private final Hits hits;
    /** The separators of the dates that can only begin with the day, and of those that can only begin with the month. */
    private final Set<String> dayFirst = new HashSet<>();
    private final Set<String> monthFirst = new HashSet<>();
    private final Set<Integer> wantedYears;
    private final Set<Integer> wantedDays;
    /** The file's complete dates. One that has two readings is in the first period with the day first, and in the second with the month first. */
    private final List<DocumentPeriod> periods = List.of(new DocumentPeriod(), new DocumentPeriod());
    private final List<BeforeName> undecided = new ArrayList<>();
    private final Map<String, Set<String>> namesByYear = new HashMap<>();

    /** A date whose year of two digits may be the beginning of a name, as in "28 DEC 24 Hour Fitness". */
    private record BeforeName(List<LocalDate> readings, Section section, MatchResult date) {}

    DateSearch(List<Section> file, Hits hits) {
        this.hits = hits;
        var wanted = Stream.concat(hits.wanted(Term.Day.class).map(Term.Day::date),
                hits.wanted(Term.Minute.class).map(minute -> minute.time().toLocalDate())).toList();
        wantedYears = wanted.stream().map(LocalDate::getYear).collect(Collectors.toSet());
        wantedDays = wanted.stream().map(LocalDate::getDayOfMonth).collect(Collectors.toSet());
        file.forEach(section -> NUMERIC.scan(section, this::learn));
    }

    private void learn(Matcher date) {
        int first = Integer.parseInt(date.group(1));
        int second = Integer.parseInt(date.group(3));
        if (Math.min(first, second) <= MONTHS && Math.max(first, second) > MONTHS && Math.max(first, second) <= DAYS) {
            (first > second ? dayFirst : monthFirst).add(date.group(2));
        }
    }

    /** Finds the dates that have a year, and returns the characters that belong to them. */
    BitSet findComplete(Section section) {
        var taken = new BitSet();
        NUMERIC.scan(section, date -> {
            if (!taken.get(date.start())) {
                var readings = numeric(date).toList();
                take(readings, date, taken);
                offerComplete(readings, isOpen(date), section, date);
            }
        });
        // Eight digits may just as well be a number, so they are not taken.
        YEAR_FIRST.scan(section, date -> dates(years(date.group(1)), Integer.parseInt(date.group(2)), date.group(3))
                .forEach(day -> {
                    // Eight digits may be the number of an invoice.
                    if (!date.group().chars().allMatch(Character::isDigit)) {
                        addToPeriods(day, section, date);
                    }
                    offer(day, false, section, date);
                }));
        for (var form : List.of(DAY_AND_NAME, NAME_AND_DAY, YEAR_AND_NAME)) {
            form.scan(section, date -> {
                var year = date.group("year");
                if (year != null && !taken.get(date.start()) && !isBetweenTwoDates(date, section)) {
                    offerNamed(named(date, years(year), mayBeWanted(year, date.group("day"))).toList(), section, date,
                            taken);
                }
            });
        }
        if (!wantedYears.isEmpty()) {
            findMonths(section, taken);
        }
        return taken;
    }

    /** A statement may name only its month, as in "January 2024", "Jan '24", "01/2024" or "2024-01". */
    private void findMonths(Section section, BitSet taken) {
        NAME_AND_YEAR.scan(section, month -> MonthNames.of(month.group("name"), false)
                .forEach(number -> addMonth(number, section, month, taken)));
        MONTH_IN_DIGITS.forEach(form -> form.scan(section, month -> {
            // After a letter or a separator, it is a part of a code such as INV-2024-01.
            if (month.start() == 0 || !Characters.isSignificant(section.text.charAt(month.start() - 1))
                    && "-/".indexOf(section.text.charAt(month.start() - 1)) < 0) {
                addMonth(Integer.parseInt(month.group("month")), section, month, taken);
            }
        }));
    }

    private void addMonth(int number, Section section, Matcher month, BitSet taken) {
        if (!taken.get(month.start("year"))) {
            var middle = LocalDate.of(years(month.group("year")).getFirst(), number, MIDDLE_OF_MONTH);
            // An empty place keeps it from beginning a stated period, whose ends are days.
            periods.forEach(period -> period.add(middle, section, month.start(), month.start()));
        }
    }

    /** Call it after {@link #findComplete} for all sections. */
    void findWithoutYear(Section section, BitSet taken) {
        decideYearsBeforeNames();
        if (wantedYears.isEmpty() || periods.getFirst().isEmpty()) {
            return;
        }
        WITHOUT_YEAR.scan(section, date -> {
            if (date.group().length() == "31/12".length() && !taken.get(date.start())) {
                learn(date);
            }
        });
        WITHOUT_YEAR.scan(section, date -> {
            // "1/2" is more often the number of a page.
            if (date.group().length() > "1/2".length() && !taken.get(date.start())) {
                ordered(date, wantedYears).filter(this::fitsPeriod)
                        .forEach(day -> offer(day, isOpen(date), section, date));
            }
        });
        WITHOUT_LAST_DOT.scan(section, date -> {
            if (!taken.get(date.start())) {
                ordered(date, wantedYears).filter(this::fitsPeriod)
                        .forEach(day -> offer(day, isOpen(date), section, date));
            }
        });
        for (var form : List.of(DAY_AND_NAME, NAME_AND_DAY)) {
            form.onlyFor(wantedDays).scan(section, date -> {
                if (!taken.get(date.start("name")) && !taken.get(date.start("day"))
                        && !date.group().matches(".*['’]\\d\\d")) {
                    named(date, wantedYears, false).filter(this::fitsPeriod)
                            .forEach(day -> offer(day, false, section, date));
                }
            });
        }
    }

    /** A card statement has the days of a purchase and of its booking side by side. In "Dec 23 Dec 24", there is no date 23 Dec 24. */
    private static boolean isBetweenTwoDates(Matcher date, Section section) {
        if (date.group("year").length() == YEAR_DIGITS || date.start() != date.start("day")) {
            return false;
        }
        var before = section.text.substring(DateForm.startOfWordBefore(section.text, date.start()), date.start());
        var months = MonthNames.of(date.group("name"), false);
        return MonthNames.of(before.replaceFirst("\\.? $", ""), false)
                .stream()
                .anyMatch(month -> months.contains(month) || months.contains(month % MONTHS + 1));
    }

    private boolean fitsPeriod(LocalDate day) {
        return periods.stream().anyMatch(period -> period.fits(day));
    }

    /** Whether a date in digits has two readings. */
    private boolean isOpen(Matcher date) {
        return ordered(date, List.of(LEAP_YEAR)).distinct().count() > 1;
    }

    private boolean isWanted(int year) {
        return hits.wantsAll() || wantedYears.contains(year);
    }

    private boolean mayBeWanted(String year, String day) {
        var candidates = years(year);
        return candidates.stream().anyMatch(this::isWanted) && IntStream.rangeClosed(1, MONTHS)
                .boxed()
                .flatMap(month -> dates(candidates, month, day))
                .anyMatch(date -> hits.wants(new Term.Day(date)));
    }

    private Stream<LocalDate> numeric(Matcher date) {
        var yearFirst = dates(years(date.group(1)), Integer.parseInt(date.group(3)), date.group(4));
        return Integer.parseInt(date.group(1)) > DAYS ? yearFirst : ordered(date, years(date.group(4)));
    }

    /** With dots, the day comes first unless the file shows otherwise. */
    private Stream<LocalDate> ordered(Matcher date, Collection<Integer> candidates) {
        var separator = date.group(2);
        boolean day = dayFirst.contains(separator);
        boolean month = monthFirst.contains(separator);
        return Stream.concat(
                day || !month ? dates(candidates, Integer.parseInt(date.group(3)), date.group(1)) : Stream.empty(),
                month || !day && !separator.equals(".")
                        ? dates(candidates, Integer.parseInt(date.group(1)), date.group(3))
                        : Stream.empty());
    }

    private static Stream<LocalDate> named(Matcher date, Collection<Integer> candidates, boolean allLanguages) {
        return MonthNames.of(date.group("name"), allLanguages)
                .stream()
                .flatMap(month -> dates(candidates, month, date.group("day")));
    }

    private static List<Integer> years(String digits) {
        int year = Integer.parseInt(digits);
        if (digits.length() == 2) {
            return List.of(2000 + year, 1900 + year);
        }
        return digits.length() == YEAR_DIGITS ? List.of(year) : List.of();
    }

    private static Stream<LocalDate> dates(Collection<Integer> candidates, int month, String digitsOfDay) {
        int day = Integer.parseInt(digitsOfDay);
        return candidates.stream()
                .filter(year -> month >= 1 && month <= MONTHS && YearMonth.of(year, month).isValidDay(day))
                .map(year -> LocalDate.of(year, month, day));
    }

    private static void take(List<LocalDate> readings, MatchResult date, BitSet taken) {
        if (!readings.isEmpty()) {
            taken.set(date.start(), date.end());
        }
    }

    private void offerNamed(List<LocalDate> readings, Section section, Matcher date, BitSet taken) {
        take(readings, date, taken);
        var year = date.group("year");
        var name = NEXT_NAME.matcher(section.text).region(date.end(), section.text.length());
        if (!readings.isEmpty() && !hits.wantsAll() && date.group().endsWith(" " + year) && year.length() == 2
                && name.lookingAt()) {
            undecided.add(new BeforeName(readings, section, date.toMatchResult()));
            namesByYear.computeIfAbsent(year, _ -> new HashSet<>()).add(name.group());
        } else {
            offerComplete(readings, false, section, date);
        }
    }

    /** A date that is not accepted here leaves its year open, and so is found in no year. */
    private void decideYearsBeforeNames() {
        for (var one : undecided) {
            if (periods.getFirst().isEmpty() || one.readings().stream().anyMatch(this::fitsPeriod)
                    || namesByYear.getOrDefault(one.date().group("year"), Set.of()).size() >= NAMES_AFTER_A_YEAR) {
                offerComplete(one.readings(), false, one.section(), one.date());
            }
        }
        undecided.clear();
    }

    private void addToPeriods(LocalDate day, Section section, MatchResult date) {
        periods.forEach(period -> period.add(day, section, date.start(), date.end()));
    }

    private void offerComplete(List<LocalDate> readings, boolean open, Section section, MatchResult date) {
        readings.forEach(day -> {
            if (open) {
                periods.get(day.getDayOfMonth() == Integer.parseInt(date.group(1)) ? 0 : 1)
                        .add(day, section, date.start(), date.end());
            } else {
                addToPeriods(day, section, date);
            }
            if (isWanted(day.getYear())) {
                offer(day, open, section, date);
            }
            hits.offer(new Term.Year(day.getYear()), section, date.start(), date.end());
        });
    }

    /** @param open whether the date has another reading */
    private void offer(LocalDate day, boolean open, Section section, MatchResult date) {
        hits.offerDate(new Term.Day(day), open, section, date.start(), date.end());
        var time = TIME.matcher(section.text).region(date.end(), section.text.length());
        if (time.lookingAt()) {
            int hour = Integer.parseInt(time.group(1));
            if (time.group(3) != null) {
                hour = hour % 12 + (time.group(3).equalsIgnoreCase("p") ? 12 : 0);
            }
            hits.offerDate(new Term.Minute(day.atTime(hour, Integer.parseInt(time.group(2)))), open, section,
                    date.start(), time.end());
        }
    }
}
