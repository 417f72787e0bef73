package com.jitrace.app.supply.attachment;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Shows a brand all files on its goods, and a partner those that it attached. Call it outside transactions. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class AttachmentReader {
    /** @param file its SHA-256 */
    public record ItemFile(BilingualText kind, String file) {}

    private final Databases databases;
    private final AttachmentAccess access;
    private final ItemAttachedFileReader itemAttachedFileReader;
    private final AttachmentSubjectReader attachmentSubjectReader;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final AttachmentRepository attachmentRepository;

    @Inject
    AttachmentReader(
            Databases databases,
            AttachmentAccess access,
            ItemAttachedFileReader itemAttachedFileReader,
            AttachmentSubjectReader attachmentSubjectReader,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            AttachmentRepository attachmentRepository) {
        this.databases = databases;
        this.access = access;
        this.itemAttachedFileReader = itemAttachedFileReader;
        this.attachmentSubjectReader = attachmentSubjectReader;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.attachmentRepository = attachmentRepository;
    }

    /**
     * With the withdrawn ones.
     *
     * @param party a supplier's own party for the brand, or ""
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.AUDITOR})
    public ListRows<AttachmentRow> page(PartyId party, ListQuery query) {
        return access.find(party)
                .map(scope -> databases
                        .readOnly(
                                scope.brand(),
                                () -> attachmentRepository.page(
                                        scope.isOwn()
                                                ? PartyId.NONE
                                                : scope.party().id(),
                                        query))
                        .load(some -> databases.readOnly(scope.brand(), () -> rows(scope, some))))
                .orElseGet(() -> ListRows.of(List.of(), query));
    }

    /** Those that count for any of these items, newest first. */
    public List<AttachmentRow> ofItems(BatchRef ref, IndexSpan items) {
        return scope(ref)
                .map(scope -> databases.readOnly(scope.brand(), () -> rows(scope, visible(scope, ref, items))))
                .orElse(List.of());
    }

    /** Another party's item does not tell a partner its lot or heat. */
    private List<FileAttachment> visible(AttachmentTargetBrand scope, BatchRef ref, IndexSpan items) {
        if (!scope.isOwn()
                && attachmentSubjectReader
                        .madeBy(scope.party().id(), ref, List.of(items))
                        .isEmpty()) {
            return List.of();
        }
        return itemAttachedFileReader
                .attachments(
                        ref,
                        items,
                        itemAttachedFileReader.records(ref, items),
                        attachmentSubjectReader.lotsOf(ref, items))
                .stream()
                .filter(one ->
                        scope.isOwn() || one.author().equals(scope.party().id()))
                .toList();
    }

    /** What the own brand holds for one of its items: the certificate of its record, and its attachments. */
    public List<ItemFile> held(BatchRef ref, int index, List<StoredPartRecord> records) {
        return scope(ref)
                .filter(AttachmentTargetBrand::isOwn)
                .map(scope ->
                        databases.readOnly(scope.brand(), () -> held(scope, ref, new IndexSpan(index, index), records)))
                .orElse(List.of());
    }

    private List<ItemFile> held(
            AttachmentTargetBrand scope, BatchRef ref, IndexSpan item, List<StoredPartRecord> records) {
        return Stream.concat(
                        itemAttachedFileReader.certified(records).stream()
                                .map(record -> new ItemFile(BilingualText.of("part.conformity"), record.certificate())),
                        itemAttachedFileReader
                                .attachments(ref, item, records, attachmentSubjectReader.lotsOf(ref, item))
                                .stream()
                                .map(one -> new ItemFile(scope.kinds().label(one.kind()), one.file())))
                .distinct()
                .toList();
    }

    /** Whether the manufacturer has withdrawn the certificate of this record. Only it and the record's maker are told. */
    public boolean isCertificateWithdrawn(StoredPartRecord record) {
        return !record.certificate().isEmpty()
                && scope(record.ref())
                        .filter(scope -> scope.isOwn() || scope.party().id().equals(record.authorParty()))
                        .filter(scope -> !databases
                                .readOnly(
                                        scope.brand(),
                                        () -> attachmentRepository.withdrawn(List.of(
                                                FileAttachment.ofRecord(record).id())))
                                .isEmpty())
                        .isPresent();
    }

    /** The names of those whose heats the own brand can attach files to, by their parties. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Map<PartyId, String> makers() {
        return access.find(PartyId.NONE)
                .filter(AttachmentTargetBrand::isOwn)
                .map(scope -> databases.readOnly(scope.brand(), () -> attachmentSubjectReader.makers(scope)))
                .orElse(Map.of());
    }

    private Optional<AttachmentTargetBrand> scope(BatchRef ref) {
        return codeBatchIssuerRepository.owner(ref).flatMap(access::forBrand);
    }

    private List<AttachmentRow> rows(AttachmentTargetBrand scope, List<FileAttachment> attachments) {
        Map<String, String> names = new HashMap<>();
        UnaryOperator<String> name =
                party -> names.computeIfAbsent(party, first -> attachmentSubjectReader.name(scope, new PartyId(party)));
        Set<String> held = itemAttachedFileReader.held(attachments.stream()
                .filter(one -> one.subject() instanceof AttachmentSubject.RecordedLot)
                .toList());
        return attachments.stream()
                .map(one -> new AttachmentRow(
                        one,
                        scope.kinds().label(one.kind()),
                        name.apply(one.author().value()),
                        one.subject() instanceof AttachmentSubject.Heat heat
                                ? name.apply(heat.maker().value())
                                : "",
                        attachmentSubjectReader.label(one.subject()),
                        !(one.subject() instanceof AttachmentSubject.RecordedLot) || held.contains(one.file())))
                .toList();
    }
}
