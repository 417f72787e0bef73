package com.jitrace.app.organisation.listing;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The words of a search text, of which each must occur, in any order. */
public record WordSearch(List<String> words) {
    /** Further words would narrow nothing, and each costs a comparison for each row. */
    private static final int WORDS_MAX = 12;

    private static final Pattern WORD = Pattern.compile("[^\\s\\p{Z}]+");

    public WordSearch {
        words = List.copyOf(words);
    }

    public static WordSearch of(String text) {
        return new WordSearch(WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .limit(WORDS_MAX)
                .toList());
    }

    /** The condition that each word meets its condition. */
    public Sql each(Function<String, Sql> condition) {
        return joined(" AND ", "TRUE", condition);
    }

    /** The condition that some word meets its condition. */
    public Sql any(Function<String, Sql> condition) {
        return joined(" OR ", "FALSE", condition);
    }

    /** The condition that each word is in one of these columns, separated by commas. */
    public Sql in(String columns) {
        return each(word -> SqlList.containing(word, columns));
    }

    private Sql joined(String operator, String ofNone, Function<String, Sql> condition) {
        return words.isEmpty()
                ? Sql.of(ofNone)
                : Sql.of(
                        "(?)",
                        Sql.joined(
                                operator,
                                words.stream()
                                        .map(word -> Sql.of("(?)", condition.apply(word)))
                                        .toList()));
    }
}
