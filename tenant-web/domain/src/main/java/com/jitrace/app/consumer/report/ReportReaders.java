package com.jitrace.app.consumer.report;

import com.jitrace.app.consumer.resolver.Linking;
import com.jitrace.app.consumer.verification.PublicSerials;
import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds who reads a report: the brand that issued the code, else the brand of the GTIN, else the operators. */
@ApplicationScoped
class ReportReaders {
    /** @param item empty if only the GTIN led to the brand */
    record Brand(OrganisationId id, String productId, Optional<IssuedItem> item) {}

    private final Organisations organisations;
    private final CodeLookup codeLookup;
    private final Linking linking;
    private final Catalogue catalogue;
    private final PublicSerials serials;

    @Inject
    ReportReaders(
            Organisations organisations,
            CodeLookup codeLookup,
            Linking linking,
            Catalogue catalogue,
            PublicSerials serials) {
        this.serials = serials;
        this.organisations = organisations;
        this.codeLookup = codeLookup;
        this.linking = linking;
        this.catalogue = catalogue;
    }

    /** Also a brand that has left, because it has the earlier reports. */
    Optional<Brand> brand(ProblemReport.Subject subject) {
        return Code.read(subject.serial())
                .flatMap(codeLookup::locate)
                .or(() -> serials.code(subject.gtin(), subject.serial()).flatMap(codeLookup::locate))
                .map(item -> new Brand(item.brand(), item.productId(), Optional.of(item)))
                .or(() -> Stream.of(subject.gtin(), subject.serial())
                        .flatMap(text -> Gtin.read(text).flatMap(this::ofGtin).stream())
                        .findFirst());
    }

    Optional<Brand> presentBrand(ProblemReport.Subject subject) {
        return brand(subject).filter(brand -> !organisations.hasEnded(brand.id()));
    }

    Optional<OrganisationId> operators() {
        return organisations.all().stream()
                .filter(one -> one.kind() == Organisation.Kind.OPERATOR)
                .map(Organisation::id)
                .findFirst();
    }

    private Optional<Brand> ofGtin(Gtin gtin) {
        return linking.brandOf(gtin.value())
                .flatMap(id -> catalogue
                        .withGtin(id, gtin.value())
                        .map(product -> new Brand(id, product.id(), Optional.empty())));
    }
}
