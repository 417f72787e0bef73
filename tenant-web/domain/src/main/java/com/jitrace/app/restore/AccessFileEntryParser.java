package com.jitrace.app.restore;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.Statement;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns the access file's lines {@code RECALL} and {@code REVOKE}, which the package {@code launcher.backup} describes, into statements. */
final class AccessFileEntryParser {
    private record Recall(PartyId author, long time, String reason, String document) {
        EntryLostInRestore of(RecallScope scope) {
            return entry(
                    author,
                    time,
                    new RecallStatement(
                            scope,
                            Optional.of(reason).filter(text -> !text.isEmpty()),
                            Optional.of(document).filter(hash -> !hash.isEmpty())));
        }
    }

    private AccessFileEntryParser() {}

    static List<EntryLostInRestore> parse(List<String> lines) {
        List<EntryLostInRestore> entries = new ArrayList<>();
        Map<Recall, List<BatchItems>> items = new LinkedHashMap<>();
        for (String line : new LinkedHashSet<>(lines)) {
            List<String> words = Stream.of(line.split(" ", -1))
                    .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                    .toList();
            if (words.getFirst().equals("REVOKE")) {
                entries.add(entry(
                        new PartyId(words.get(1)),
                        Long.parseLong(words.get(2)),
                        new RevokeAuthorisationStatement(words.get(3))));
                continue;
            }
            Recall recall =
                    new Recall(new PartyId(words.get(1)), Long.parseLong(words.get(2)), words.get(3), words.get(4));
            String target = words.get(6);
            switch (words.get(5)) {
                case "product" -> entries.add(recall.of(new RecallScope.OfProduct(target)));
                case "lot" -> entries.add(recall.of(new RecallScope.OfLot(target)));
                case "batch" -> entries.add(recall.of(new RecallScope.OfBatch(target)));
                case "items" ->
                    items.computeIfAbsent(recall, first -> new ArrayList<>())
                            .add(new BatchItems(
                                    target,
                                    IndexRanges.of(Integer.parseInt(words.get(7)), Integer.parseInt(words.get(8)))));
                default ->
                    throw new IllegalArgumentException("a recall of the access file has an unknown scope: " + line);
            }
        }
        items.forEach((recall, ranges) -> ItemListJoiner.portions(ItemListJoiner.joined(ranges.stream()))
                .forEach(portion -> entries.add(recall.of(new RecallScope.OfItems(portion)))));
        return entries;
    }

    private static EntryLostInRestore entry(PartyId author, long time, Statement statement) {
        return new EntryLostInRestore(time, author, statement.type(), 1, Optional.of(statement));
    }
}
