package com.jitrace.app.goods.label;

import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.LabelAddressFinder;
import com.jitrace.app.goods.context.ProductLabelTextReader;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.label.LabelLogo;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lays out a design with the signed-in brand's present logo, address, product and lot. Call it outside transactions. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class LabelPreviewService {
    private static final String SAMPLE_GTIN = "00000000000000";

    private final UnitOfWork unitOfWork;
    private final LabelAddressFinder labelAddressFinder;
    private final ProductLabelTextReader productLabelTextReader;
    private final LotRepository lotRepository;
    private final ProductRepository productRepository;
    private final CodeBatchRepository codeBatchRepository;
    private final BrandPresentationService brandPresentationService;
    private final PictureService pictureService;

    @Inject
    LabelPreviewService(
            UnitOfWork unitOfWork,
            LabelAddressFinder labelAddressFinder,
            ProductLabelTextReader productLabelTextReader,
            LotRepository lotRepository,
            ProductRepository productRepository,
            CodeBatchRepository codeBatchRepository,
            BrandPresentationService brandPresentationService,
            PictureService pictureService) {
        this.unitOfWork = unitOfWork;
        this.labelAddressFinder = labelAddressFinder;
        this.productLabelTextReader = productLabelTextReader;
        this.lotRepository = lotRepository;
        this.productRepository = productRepository;
        this.codeBatchRepository = codeBatchRepository;
        this.brandPresentationService = brandPresentationService;
        this.pictureService = pictureService;
    }

    /** With a sample product and no lot. */
    public LabelPrintCheck ofSample(LabelDesign design) {
        return proof(
                design,
                BilingualText.of("fact.product").in(design.english().isEmpty() ? Language.CHINESE : Language.ENGLISH),
                SAMPLE_GTIN,
                PrintedLot.NONE,
                List.of());
    }

    /** @param lotName of one of the product's lots, or "" */
    public LabelPrintCheck ofBatch(LabelDesign design, BatchRef ref, String lotName) {
        Optional<Product> found = unitOfWork.inTransaction(
                () -> codeBatchRepository.find(ref).flatMap(batch -> productRepository.find(batch.productId())));
        return found.map(product -> ofProduct(design, product, lotName))
                .orElseGet(() -> LabelPrintCheck.Unprintable.of("batch", "capture.unknown-batch"));
    }

    /** The same for one of the brand's products. */
    public LabelPrintCheck ofProduct(LabelDesign design, Product product, String lotName) {
        Optional<PrintedLot> lot = lotName.isEmpty()
                ? Optional.of(PrintedLot.NONE)
                : unitOfWork.inTransaction(
                        () -> lotRepository.find(product.id(), lotName).map(PrintedLot::of));
        if (lot.isEmpty()) {
            return LabelPrintCheck.Unprintable.of("lot", "labels.lot-unknown", lotName);
        }
        OrganisationId brand = unitOfWork.user().organisation();
        String name = design.language()
                .map(one -> product.sheet().words(Texts.in(one)).name())
                .orElse(product.name());
        LabelPrintCheck proof = productLabelTextReader
                .printedLines(brand, product.gtin(), design.language())
                .map(lines -> proof(design, name, product.gtin(), lot.get(), lines))
                .orElseGet(() -> LabelPrintCheck.Unprintable.of("", "packs.label-failed"));
        return proof instanceof LabelPrintCheck.Printable fits
                        && !design.symbol().isQr()
                        && productLabelTextReader.requiresQrCode(brand, product.gtin())
                ? fits.with(LocalisableMessage.of("labels.qr-required"))
                : proof;
    }

    private LabelPrintCheck proof(
            LabelDesign design, String product, String gtin, PrintedLot lot, List<String> packLines) {
        SignedInUser who = unitOfWork.user();
        return LabelPrintCheck.of(
                design,
                new LabelCommonData(
                        who.organisationName(),
                        logoOf(who.organisation()),
                        product,
                        gtin,
                        lot,
                        packLines,
                        labelAddressFinder.of(who.organisation())));
    }

    private Optional<LabelLogo> logoOf(OrganisationId brand) {
        return Optional.of(brandPresentationService.look(brand).logo())
                .filter(hash -> !hash.isEmpty())
                .flatMap(hash -> pictureService.small(brand, hash))
                .map(LabelLogo::new);
    }
}
