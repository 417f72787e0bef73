package com.jitrace.app.consumer.resolver;

import com.jitrace.app.text.Language;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The links for every level of a Digital Link, the most specific level first. The first link of a level is its default. */
public record LinkSet(List<Level> levels) {
    /** The namespace of link types (GS1 Web vocabulary). */
    public static final String VOCABULARY = "https://ref.gs1.org/voc/";

    private static final List<String> PREFIXES = List.of("gs1:", VOCABULARY, "https://gs1.org/voc/");

    /**
     * The links of one level.
     *
     * @param path of the level
     * @param description of what the path names
     */
    public record Level(String path, String description, List<LinkTarget> targets) {
        public Level {
            targets = List.copyOf(targets);
        }

        public LinkTarget first() {
            return targets.get(0);
        }
    }

    /**
     * The client's preferences.
     *
     * @param languages in the form of Accept-Language, or ""
     * @param accept in the form of Accept, or ""
     */
    public record Wish(String languages, String accept) {}

    public LinkSet {
        levels = List.copyOf(levels);
    }

    /** The same with a further link at one level, which is added before the last one if it is missing. */
    public LinkSet with(String path, LinkTarget target) {
        List<Level> all = new ArrayList<>(levels);
        if (all.stream().noneMatch(level -> level.path().equals(path))) {
            all.add(
                    all.size() - 1,
                    new Level(
                            path,
                            all.getLast().description(),
                            List.of(all.getLast().first())));
        }
        all.replaceAll(level -> level.path().equals(path)
                ? new Level(
                        path,
                        level.description(),
                        Stream.concat(level.targets().stream(), Stream.of(target))
                                .toList())
                : level);
        return new LinkSet(all);
    }

    public LinkTarget first() {
        return levels.get(0).first();
    }

    /** The link of this type that fits the preferences best, from the most specific level that has one; empty when no level has one. */
    public Optional<LinkTarget> find(String linkType, Wish wish) {
        String type = PREFIXES.stream()
                .filter(linkType::startsWith)
                .findFirst()
                .map(prefix -> linkType.substring(prefix.length()))
                .orElse(linkType);
        if (type.equals("defaultLink")) {
            return Optional.of(first());
        }
        return levels.stream()
                .map(level -> level.targets().stream()
                        .filter(target -> target.type().equals(type))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .map(found -> best(found, wish));
    }

    /** The language counts more than the media type; among equals, the brand's order decides. */
    private static LinkTarget best(List<LinkTarget> targets, Wish wish) {
        List<String> wanted = ranges(wish.languages());
        return targets.stream()
                .min(Comparator.<LinkTarget>comparingInt(target -> languageRank(target, wanted))
                        .thenComparingInt(target -> accepts(wish.accept(), target) ? 0 : 1))
                .orElseThrow();
    }

    private static List<String> ranges(String languages) {
        List<String> ranges = Language.acceptedTags(languages).toList();
        return ranges.isEmpty() ? List.of("*") : ranges;
    }

    /** Index of the first preference that the target meets; a language with and without its region is a match. */
    private static int languageRank(LinkTarget target, List<String> wanted) {
        for (int i = 0; i < wanted.size(); i++) {
            String range = wanted.get(i);
            boolean meets = target.languages().stream()
                    .map(tag -> tag.toLowerCase(Locale.ROOT))
                    .anyMatch(tag -> tag.equals(range) || tag.startsWith(range + "-") || range.startsWith(tag + "-"));
            if (meets) {
                return i;
            }
        }
        return wanted.size();
    }

    private static boolean accepts(String accept, LinkTarget target) {
        return !target.mediaType().isEmpty() && accept.contains(target.mediaType());
    }
}
