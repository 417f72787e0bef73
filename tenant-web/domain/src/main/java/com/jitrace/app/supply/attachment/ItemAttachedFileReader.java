package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.context.AttachedFileFacts;
import com.jitrace.app.goods.media.MediaFile;
import com.jitrace.app.goods.media.MediaFileQueries;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.spi.packfile.PackFile;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the files that a brand holds for its items, in its open database. The caller has checked who may know. */
@ApplicationScoped
public class ItemAttachedFileReader implements AttachedFileFacts {
    private final MediaFileQueries mediaFileQueries;
    private final AttachmentRepository attachmentRepository;
    private final PartRepository partRepository;

    @Inject
    public ItemAttachedFileReader(
            MediaFileQueries mediaFileQueries,
            AttachmentRepository attachmentRepository,
            PartRepository partRepository) {
        this.mediaFileQueries = mediaFileQueries;
        this.attachmentRepository = attachmentRepository;
        this.partRepository = partRepository;
    }

    @Override
    public OfItems of(PackFile rules, BatchRef ref, IndexSpan items) {
        List<StoredPartRecord> records = records(ref, items);
        Set<StoredPartRecord> certified = Set.copyOf(certified(records));
        return new ItemAttachedFiles(
                attachmentRepository, new AttachmentKinds(rules.files()), ref, items, records, certified::contains);
    }

    /** Those on any of these items, their heats or these lots, newest first. */
    List<FileAttachment> attachments(BatchRef ref, IndexSpan items, List<StoredPartRecord> records, Set<String> lots) {
        ItemAttachedFiles all = new ItemAttachedFiles(
                attachmentRepository, new AttachmentKinds(List.of()), ref, items, records, record -> false);
        return newestFirst(
                Stream.concat(all.attachments(items).stream(), lots.stream().flatMap(lot -> all.ofLot(lot).stream())));
    }

    /** Those that a consumer's proof can lead to: on the item or its lot, with a final note. Newest first. */
    public List<FileAttachment> provable(BatchRef ref, int index, String lotId) {

        return newestFirst(Stream.concat(
                        attachmentRepository.ofItems(ref, new IndexSpan(index, index)).stream(),
                        attachmentRepository.ofLot(lotId).stream())
                .filter(one -> !one.isPending()));
    }

    /** Whether this file is or was attached to the record's parts, or is withdrawn from the records of their lot. */
    public boolean isAttached(String file, StoredPartRecord record) {
        AttachmentSubject items = new AttachmentSubject.Items(record.ref(), record.first(), record.last());
        return attachmentRepository.ofFiles(Set.of(file)).stream()
                .anyMatch(one -> one.subject().overlaps(items)
                        || (one.withdrawnAt() > 0 && one.subject().equals(AttachmentSubject.RecordedLot.of(record))));
    }

    /** Whether its file is attached to one item, and to nothing else. */
    public boolean isOfOneItem(FileAttachment attachment) {
        return attachment.subject() instanceof AttachmentSubject.Items items
                && items.first() == items.last()
                && attachmentRepository.isOnlyOf(attachment.file(), items);
    }

    private static List<FileAttachment> newestFirst(Stream<FileAttachment> attachments) {
        return attachments
                .distinct()
                .sorted(Comparator.comparingLong(FileAttachment::addedAt)
                        .thenComparingLong(FileAttachment::leafIndex)
                        .reversed())
                .toList();
    }

    List<StoredPartRecord> records(BatchRef ref, IndexSpan items) {
        return partRepository.records(ref, items.first(), items.last()).stream()
                .filter(record -> !partRepository.isRefused(record))
                .toList();
    }

    /** Those of these records whose certificate counts: it is here and not only named, and it is not withdrawn. */
    List<StoredPartRecord> certified(List<StoredPartRecord> records) {
        Map<StoredPartRecord, FileAttachment> named = new LinkedHashMap<>();
        records.forEach(record -> named.put(record, FileAttachment.ofRecord(record)));
        Set<String> held = held(named.values());
        named.values().removeIf(one -> !held.contains(one.file()));
        Set<String> withdrawn = attachmentRepository.withdrawn(
                named.values().stream().map(FileAttachment::id).toList());
        named.values().removeIf(one -> withdrawn.contains(one.id()));
        return List.copyOf(named.keySet());
    }

    /** The hashes of those whose file is here. */
    Set<String> held(Collection<FileAttachment> attachments) {
        return mediaFileQueries
                .findAll(attachments.stream().map(FileAttachment::file).toList())
                .values()
                .stream()
                .filter(MediaFile::isOfParts)
                .map(MediaFile::hash)
                .collect(Collectors.toSet());
    }
}
