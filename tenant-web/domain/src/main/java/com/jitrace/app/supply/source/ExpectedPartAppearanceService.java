package com.jitrace.app.supply.source;

import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.attachment.AttachmentReader;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.supply.receiving.GateScan;
import com.jitrace.app.supply.specification.MeasuredValues;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Tells a clerk what the part behind a code should look like, so that a label on another part is noticed. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class ExpectedPartAppearanceService {
    /**
     * A text that is not on record is "".
     *
     * @param picture its path on this site
     * @param values like "length 10.2 mm"
     */
    public record PartOnRecord(
            String picture,
            Optional<PartSource> source,
            String serial,
            String lot,
            List<String> values,
            List<AttachmentReader.ItemFile> files) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final CodeLookup codeLookup;
    private final ProductCatalogue productCatalogue;
    private final AttachmentReader attachmentReader;
    private final PartSourceReader sources;
    private final PartRepository partRepository;

    @Inject
    ExpectedPartAppearanceService(
            UnitOfWork unitOfWork,
            Databases databases,
            CodeLookup codeLookup,
            ProductCatalogue productCatalogue,
            AttachmentReader attachmentReader,
            PartSourceReader sources,
            PartRepository partRepository) {
        this.sources = sources;
        this.attachmentReader = attachmentReader;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.productCatalogue = productCatalogue;
        this.partRepository = partRepository;
    }

    /** Empty unless the scan names one part. Goods under their maker's codes have its picture. */
    public Optional<PartOnRecord> of(GateScan scan) {
        OrganisationId self = unitOfWork.user().organisation();
        return scan.item().map(item -> {
            Optional<IssuedItem> foreign = ScannedLabelText.code(scan.seen())
                    .flatMap(codeLookup::locate)
                    .filter(label -> !label.brand().equals(self));
            String picture = foreign.flatMap(label -> picture(label.brand(), label.productId(), label.ref()))
                    .or(() -> picture(self, item.product(), item.ref()))
                    .orElse("");
            List<StoredPartRecord> records = databases.readOnly(
                    self,
                    () -> partRepository.records(item.ref(), item.index()).stream()
                            .filter(stored -> !partRepository.isRefused(stored))
                            .toList());
            List<AttachmentReader.ItemFile> files = attachmentReader.held(item.ref(), item.index(), records);
            return records.stream()
                    .findFirst()
                    .map(stored -> new PartOnRecord(
                            picture,
                            sources.of(stored, item.index()),
                            stored.serial(),
                            stored.lot(),
                            values(databases
                                    .readOnly(self, () -> partRepository.read(stored))
                                    .record()
                                    .measured()),
                            files))
                    .orElse(new PartOnRecord(picture, Optional.empty(), "", "", List.of(), files));
        });
    }

    private Optional<String> picture(OrganisationId brand, ProductId product, BatchRef ref) {
        return productCatalogue.firstPicture(brand, product).map(hash -> "/media/" + ref + "/" + hash + ".jpg");
    }

    private static List<String> values(MeasuredValues measured) {
        return measured.names().stream()
                .map(name -> {
                    MeasuredValues.Value value = measured.value(name).orElseThrow();
                    return GateScan.shown(name, value.text(), value.unit());
                })
                .toList();
    }
}
