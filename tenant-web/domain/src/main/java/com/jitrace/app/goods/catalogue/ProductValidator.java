package com.jitrace.app.goods.catalogue;

import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks the signed-in brand's product data: by the platform's rules, the packs' rules and the brand's GS1 prefixes. */
@ApplicationScoped
class ProductValidator {
    private final ProductPackFields productPackFields;
    private final OrganisationDirectory organisationDirectory;
    private final PictureService pictureService;
    private final UnitOfWork unitOfWork;
    private final ProductRepository productRepository;

    @Inject
    ProductValidator(
            ProductPackFields productPackFields,
            OrganisationDirectory organisationDirectory,
            PictureService pictureService,
            UnitOfWork unitOfWork,
            ProductRepository productRepository) {
        this.productPackFields = productPackFields;
        this.organisationDirectory = organisationDirectory;
        this.pictureService = pictureService;
        this.unitOfWork = unitOfWork;
        this.productRepository = productRepository;
    }

    List<FieldFault> problems(ProductForm draft, Map<String, ProductTexts> translations) {
        List<FieldFault> problems = new ArrayList<>(
                draft.problems(attributes -> productPackFields.problems(Gtin.read(draft.gtin()), attributes)));
        translations.forEach((language, words) -> {
            if (!words.fitsTheLimits()) {
                problems.add(FieldFault.of("translations", "product.translation-length")
                        .withValue(language));
            }
        });
        Gtin.read(draft.gtin())
                .filter(gtin -> !isOwnInternal(gtin))
                .flatMap(gtin -> foreign(gtin, prefixes()))
                .ifPresent(problems::add);
        return problems;
    }

    private boolean isOwnInternal(Gtin gtin) {
        return gtin.isInternal()
                && unitOfWork
                        .inTransaction(() -> productRepository.findByGtin(gtin))
                        .isPresent();
    }

    /** Whether the brand has uploaded each picture that the form names. */
    boolean hasPictures(ProductForm draft) {
        return pictureService.has(draft.pictures());
    }

    /** The rows of a catalogue that have no fault. */
    List<CatalogueFile.Row> rows(ImportFileCheck check) {
        List<String> gtins = check.file()
                .rows()
                .flatMap(row -> Gtin.read(row.text("gtin")).stream())
                .map(Gtin::value)
                .toList();
        Map<String, Product> known = unitOfWork.inTransaction(() -> productRepository.withGtins(gtins).stream()
                .collect(Collectors.toMap(Product::gtin, product -> product)));
        return new CatalogueFile(check, known, productPackFields.checker(), prefixes()).rows();
    }

    String prefixes() {
        return organisationDirectory
                .find(unitOfWork.user().organisation())
                .map(Organisation::prefixes)
                .orElse("");
    }

    /** The operators have verified the GS1 prefixes of each brand. A GTIN outside them belongs to another company. */
    static Optional<FieldFault> foreign(Gtin gtin, String prefixes) {
        return gtin.isUnder(prefixes)
                ? Optional.empty()
                : Optional.of(
                        FieldFault.of("gtin", "import.foreign-gtin", prefixes).withValue(gtin.value()));
    }
}
