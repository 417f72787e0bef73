package com.jitrace.app.supply.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.link.StandInOriginService;
import com.jitrace.app.supply.part.PartRecordOrigin;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads the sources of the parts that suppliers have delivered to a manufacturer. Call it outside transactions. */
@ApplicationScoped
public class PartSourceReader {
    private static final int BATCHES_CACHED_MAX = 10_000;
    private static final Set<Role> READERS = Set.of(Role.AUDITOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK);

    /** By batch, the first maker of bought goods. A batch has it before any of its records, and for good. */
    private final Cache<BatchRef, Optional<OrganisationId>> makers =
            Caffeine.newBuilder().maximumSize(BATCHES_CACHED_MAX).build();

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ItemCodeAccessService itemCodeAccessService;
    private final StandInOriginService standInOriginService;
    private final PartnerLookup partnerLookup;
    private final OrganisationDirectory organisationDirectory;
    private final PartRepository partRepository;

    @Inject
    PartSourceReader(
            UnitOfWork unitOfWork,
            Databases databases,
            ItemCodeAccessService itemCodeAccessService,
            StandInOriginService standInOriginService,
            PartnerLookup partnerLookup,
            OrganisationDirectory organisationDirectory,
            PartRepository partRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.itemCodeAccessService = itemCodeAccessService;
        this.standInOriginService = standInOriginService;
        this.partnerLookup = partnerLookup;
        this.organisationDirectory = organisationDirectory;
        this.partRepository = partRepository;
    }

    /** Those of these items, at most some hundred, that are parts supplied to the signed-in manufacturer. Their labels are short, because anybody who may trace can count through the item numbers. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    public List<PartSource> read(BatchRef ref, IndexSpan items) {
        SignedInUser who = unitOfWork.user();
        return READERS.stream().anyMatch(who::has) ? read(who.organisation(), ref, items) : List.of();
    }

    /** These items without the pieces that came in the boxes of suppliers' sheets, which have no labels of their own. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    public ItemSet withLabels(ItemSet items) {
        return items.without(ItemSet.of(unitOfWork.readOnly(() -> items.refs().stream()
                .flatMap(ref -> partRepository.sheetBoxes(ref).stream())
                .map(box -> new ItemNumberRange(box.ref(), box.first(), box.last()))
                .toList())));
    }

    /** The source of a manufacturer's part, with its short label. The caller decides what of it the reader may know. */
    public Optional<PartSource> find(IssuedItem part) {
        return read(part.brand(), part.ref(), new IndexSpan(part.index(), part.index())).stream()
                .findFirst();
    }

    private List<PartSource> read(OrganisationId manufacturer, BatchRef ref, IndexSpan items) {
        if (itemCodeAccessService
                .findBatch(ref)
                .filter(batch -> batch.brand().equals(manufacturer))
                .isEmpty()) {
            return List.of();
        }
        List<StoredPartRecord> records = databases.readOnly(
                manufacturer,
                () -> partRepository.records(ref, items.first(), items.last()).stream()
                        .filter(record -> !partRepository.isRefused(record))
                        .toList());
        return records.stream()
                .flatMap(record -> sources(manufacturer, record, items, false).stream())
                .toList();
    }

    /** With its whole label, for an item that the signed-in manufacturer has scanned. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public Optional<PartSource> of(StoredPartRecord record, int index) {
        return sources(unitOfWork.user().organisation(), record, new IndexSpan(index, index), true).stream()
                .findFirst();
    }

    private List<PartSource> sources(
            OrganisationId manufacturer, StoredPartRecord record, IndexSpan items, boolean wholeLabels) {
        return partnerLookup
                .directory(manufacturer)
                .find(record.authorParty())
                .map(supplier -> sources(manufacturer, record, supplier.name(), items, wholeLabels))
                .orElse(List.of());
    }

    private List<PartSource> sources(
            OrganisationId manufacturer,
            StoredPartRecord record,
            String supplier,
            IndexSpan items,
            boolean wholeLabels) {
        BatchRef ref = record.ref();
        Optional<String> brand =
                firstMaker(ref).flatMap(organisationDirectory::find).map(Organisation::name);
        Optional<PartRecordOrigin> entered = record.entered();
        return databases.readOnly(manufacturer, () -> {
            ItemCodeAccessService.RevealedCodes codes =
                    itemCodeAccessService.openOwn(manufacturer, ItemCodeAccessService.CodePurpose.SINGLE_ITEM, ref, 1);
            return IntStream.rangeClosed(Math.max(items.first(), record.first()), Math.min(items.last(), record.last()))
                    .mapToObj(index -> {
                        String label = codes.serial(index)
                                .map(PrintedSerial::legible)
                                .orElseGet(() -> codes.code(index).value());
                        String shortLabel = codes.isGuessable() ? label : PartSource.shortened(label);
                        return new PartSource(
                                ref + "/" + index,
                                wholeLabels ? label : shortLabel,
                                shortLabel,
                                record.serial(),
                                brand.orElse(supplier),
                                supplier,
                                brand.isPresent(),
                                entered);
                    })
                    .toList();
        });
    }

    private Optional<OrganisationId> firstMaker(BatchRef ref) {
        return Optional.ofNullable(makers.getIfPresent(ref)).orElseGet(() -> {
            Optional<OrganisationId> found = standInOriginService.withOriginals(ref).stream()
                    .skip(1)
                    .reduce((earlier, later) -> later)
                    .map(IssuedBatch::brand);
            makers.put(ref, found);
            return found;
        });
    }
}
