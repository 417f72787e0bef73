package com.jitrace.app.consumer.report;

import com.jitrace.app.consumer.resolver.DigitalLinkResolver;
import com.jitrace.app.consumer.verification.PublicSerialLookup;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds who reads a report: the brand that issued the code, else the brand of the GTIN, else the operators. */
@ApplicationScoped
class ProblemReportRecipientFinder {
    /** @param item empty if only the GTIN led to the brand */
    record Brand(OrganisationId id, ProductId productId, Optional<IssuedItem> item) {}

    private final OrganisationDirectory organisationDirectory;
    private final CodeLookup codeLookup;
    private final DigitalLinkResolver digitalLinkResolver;
    private final ProductCatalogue productCatalogue;
    private final PublicSerialLookup publicSerialLookup;

    @Inject
    ProblemReportRecipientFinder(
            OrganisationDirectory organisationDirectory,
            CodeLookup codeLookup,
            DigitalLinkResolver digitalLinkResolver,
            ProductCatalogue productCatalogue,
            PublicSerialLookup publicSerialLookup) {
        this.publicSerialLookup = publicSerialLookup;
        this.organisationDirectory = organisationDirectory;
        this.codeLookup = codeLookup;
        this.digitalLinkResolver = digitalLinkResolver;
        this.productCatalogue = productCatalogue;
    }

    /** Also a brand that has left, because it has the earlier reports. */
    Optional<Brand> brand(ProblemReport.Subject subject) {
        return Code.read(subject.serial())
                .flatMap(codeLookup::locate)
                .or(() -> publicSerialLookup
                        .code(subject.gtin(), subject.serial())
                        .flatMap(codeLookup::locate))
                .map(item -> new Brand(item.brand(), item.productId(), Optional.of(item)))
                .or(() -> Stream.of(subject.gtin(), subject.serial())
                        .flatMap(text -> Gtin.read(text).flatMap(this::ofGtin).stream())
                        .findFirst());
    }

    Optional<Brand> presentBrand(ProblemReport.Subject subject) {
        return brand(subject).filter(brand -> !organisationDirectory.hasEnded(brand.id()));
    }

    Optional<OrganisationId> operators() {
        return organisationDirectory.all().stream()
                .filter(one -> one.kind() == Organisation.Kind.OPERATOR)
                .map(Organisation::id)
                .findFirst();
    }

    private Optional<Brand> ofGtin(Gtin gtin) {
        return digitalLinkResolver
                .brandOf(gtin.value())
                .flatMap(id -> productCatalogue
                        .withGtin(id, gtin.value())
                        .map(product -> new Brand(id, product.id(), Optional.empty())));
    }
}
