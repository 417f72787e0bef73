package com.jitrace.app.organisation.partner;

import com.ibm.icu.text.Collator;
import com.ibm.icu.text.RuleBasedCollator;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A brand's partners at one moment, arranged so that finding one costs the same among ten and among ten thousand. Threads may share it. */
public final class PartnerDirectory {
    private record Searchable(PartnerDirectoryEntry entry, String text) {}

    private final List<PartnerDirectoryEntry> all;
    private final Map<PartyId, PartnerDirectoryEntry> byParty;
    private final Map<PartyId, List<PartnerDirectoryEntry>> byParent;
    private final Map<String, List<PartnerDirectoryEntry>> byName;
    private final Map<String, PartnerDirectoryEntry> byNumber = new HashMap<>();
    private final List<Searchable> searchable;

    public PartnerDirectory(List<PartnerDirectoryEntry> entries) {
        all = sorted(entries, PartnerDirectoryEntry::name);
        byParty = all.stream().collect(Collectors.toMap(PartnerDirectoryEntry::party, entry -> entry));
        byParent = all.stream().collect(Collectors.groupingBy(PartnerDirectoryEntry::parent));
        byName = all.stream().collect(Collectors.groupingBy(entry -> nameKey(entry.name())));
        all.stream()
                .filter(entry -> !entry.details().number().isEmpty())
                .forEach(entry -> byNumber.put(numberKey(entry.details().number()), entry));
        searchable =
                all.stream().map(entry -> new Searchable(entry, text(entry))).toList();
    }

    /** Chinese by pinyin, and digits as numbers. */
    public static <T> List<T> sorted(List<T> rows, Function<T, String> text) {
        RuleBasedCollator alphabet = (RuleBasedCollator) Collator.getInstance(Locale.SIMPLIFIED_CHINESE);
        alphabet.setNumericCollation(true);
        return rows.stream()
                .map(row -> Map.entry(alphabet.getCollationKey(text.apply(row)), row))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Equal for two spellings of one name. */
    public static String nameKey(String name) {
        String folded = SpellingNormaliser.fold(name);
        return folded.isEmpty() ? name : folded;
    }

    /** Unlike names, numbers keep their punctuation: 1-23 is not 12-3. */
    public static String numberKey(String number) {
        return SpellingNormaliser.plain(number).toUpperCase(Locale.ROOT);
    }

    private static String text(PartnerDirectoryEntry entry) {
        PartnerDetails details = entry.details();
        return Stream.of(
                        entry.name(),
                        details.number(),
                        details.contact(),
                        details.phone(),
                        details.address(),
                        details.salesperson())
                .map(PartnerDirectory::nameKey)
                .collect(Collectors.joining(" "));
    }

    /** By name. */
    public List<PartnerDirectoryEntry> all() {
        return all;
    }

    public Optional<PartnerDirectoryEntry> find(PartyId party) {
        return Optional.ofNullable(byParty.get(party));
    }

    public Optional<PartnerDirectoryEntry> numbered(String number) {
        return Optional.ofNullable(byNumber.get(numberKey(number)));
    }

    /** Partners with numbers can share a name. */
    public List<PartnerDirectoryEntry> named(String name) {
        return byName.getOrDefault(nameKey(name), List.of());
    }

    /** Those whose party, number or whole name this is. */
    public List<PartnerDirectoryEntry> called(String text) {
        return Stream.of(find(new PartyId(text)).stream(), numbered(text).stream(), named(text).stream())
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    /** Those that are {@linkplain #called called} so, then those with each of the words in their name or details. */
    public Stream<PartnerDirectoryEntry> search(String text) {
        if (text.isBlank()) {
            return all.stream();
        }
        if (byParty.containsKey(new PartyId(text))) {
            return find(new PartyId(text)).stream();
        }
        List<String> words = Stream.of(SpellingNormaliser.plain(text).split("\\s+"))
                .map(PartnerDirectory::nameKey)
                .toList();
        List<PartnerDirectoryEntry> exact = called(text);
        Set<PartnerDirectoryEntry> first = Set.copyOf(exact);
        return Stream.concat(
                exact.stream(),
                searchable.stream()
                        .filter(one -> words.stream().allMatch(one.text()::contains))
                        .map(Searchable::entry)
                        .filter(entry -> !first.contains(entry)));
    }

    /** All below a party, each followed by its own partners; "" stands for the brand. */
    public List<PartnerDirectoryEntry> below(PartyId party) {
        List<PartnerDirectoryEntry> found = new ArrayList<>();
        for (PartnerDirectoryEntry entry : byParent.getOrDefault(party, List.of())) {
            found.add(entry);
            found.addAll(below(entry.party()));
        }
        return found;
    }

    public boolean hasPartnersBelow(PartyId party) {
        return byParent.containsKey(party);
    }

    /** Whether any partner was admitted by another. */
    public boolean hasTiers() {
        return byParent.size() > 1;
    }

    /** 1 for a partner whose parent is not in this directory. */
    public int level(PartnerDirectoryEntry entry) {
        return find(entry.parent()).map(this::level).orElse(0) + 1;
    }

    /** What a partner may know of the directory: those below it, without the brand's details. */
    public PartnerDirectory partOf(PartyId party) {
        return new PartnerDirectory(
                below(party).stream().map(PartnerDirectoryEntry::withoutDetails).toList());
    }
}
