package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.context.AttachedFileFacts;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.text.IndexSpan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that a brand holds for some items of a batch: on the items, their lots and their heats, and in their records. */
final class ItemAttachedFiles implements AttachedFileFacts.OfItems {
    private final AttachmentRepository repository;
    private final AttachmentKinds kinds;
    private final NavigableMap<Integer, List<FileAttachment>> attachedFrom = new TreeMap<>();
    private final BitSet certified = new BitSet();
    private final Map<String, List<FileAttachment>> byLot = new HashMap<>();

    /** @param records of these items, without those that the chain refused */
    ItemAttachedFiles(
            AttachmentRepository repository,
            AttachmentKinds kinds,
            BatchRef ref,
            IndexSpan items,
            List<StoredPartRecord> records,
            Predicate<StoredPartRecord> isCertified) {
        this.repository = repository;
        this.kinds = kinds;
        attachedFrom.put(0, new ArrayList<>());
        for (FileAttachment one : repository.ofItems(ref, items)) {
            AttachmentSubject.Items named = (AttachmentSubject.Items) one.subject();
            add(named.first(), named.last(), List.of(one));
        }
        Map<AttachmentSubject, List<FileAttachment>> byHeat =
                repository
                        .ofHeats(records.stream()
                                .map(record -> AttachmentSubject.Heat.of(record).number())
                                .toList())
                        .stream()
                        .collect(Collectors.groupingBy(FileAttachment::subject));
        for (StoredPartRecord record : records) {
            add(record.first(), record.last(), byHeat.getOrDefault(AttachmentSubject.Heat.of(record), List.of()));
            if (isCertified.test(record)) {
                certified.set(record.first(), record.last() + 1);
            }
        }
    }

    private void add(int first, int last, List<FileAttachment> attachments) {
        if (!attachments.isEmpty()) {
            attachedFrom.putIfAbsent(first, new ArrayList<>(at(first)));
            attachedFrom.putIfAbsent(last + 1, new ArrayList<>(at(last + 1)));
            attachedFrom.subMap(first, last + 1).values().forEach(list -> list.addAll(attachments));
        }
    }

    private List<FileAttachment> at(int index) {
        return Objects.requireNonNull(attachedFrom.floorEntry(index)).getValue();
    }

    /** Those of any of these items, without their lots. */
    List<FileAttachment> attachments(IndexSpan items) {
        return Stream.concat(
                        at(items.first()).stream(),
                        attachedFrom.subMap(items.first(), items.last() + 1).values().stream()
                                .flatMap(List::stream))
                .distinct()
                .toList();
    }

    List<FileAttachment> ofLot(String id) {
        return byLot.computeIfAbsent(id, repository::ofLot);
    }

    @Override
    public Set<Integer> cuts() {
        Set<Integer> cuts = new HashSet<>(attachedFrom.keySet());
        for (int first = certified.nextSetBit(0);
                first >= 0;
                first = certified.nextSetBit(certified.nextClearBit(first))) {
            cuts.addAll(List.of(first, certified.nextClearBit(first)));
        }
        return cuts;
    }

    @Override
    public Set<String> kinds(int index, String lotId) {
        return Stream.concat(
                        Stream.concat(at(index).stream(), ofLot(lotId).stream()).map(FileAttachment::kind),
                        certified.get(index) ? Stream.of(AttachmentKinds.CERTIFICATE) : Stream.empty())
                .flatMap(kinds::countedAs)
                .collect(Collectors.toSet());
    }
}
