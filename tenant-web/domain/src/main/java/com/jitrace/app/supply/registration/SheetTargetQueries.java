package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.Allotments;
import com.jitrace.app.supply.part.Mandates;
import com.jitrace.app.supply.part.PartRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Reads a supplier's grant with its part number, in the manufacturer's open database. */
@Dependent
class SheetTargetQueries {
    private final Session session;
    private final Allotments allotments;
    private final Mandates mandates;
    private final Partners partners;
    private final Catalogue catalogue;

    @Inject
    SheetTargetQueries(
            Session session, Allotments allotments, Mandates mandates, Partners partners, Catalogue catalogue) {
        this.session = session;
        this.allotments = allotments;
        this.mandates = mandates;
        this.partners = partners;
        this.catalogue = catalogue;
    }

    /** Empty unless the supplier has a grant of codes and is authorised to make the part number. */
    Optional<SheetTarget> find(String party, String product) {
        PartRepository parts = new PartRepository(session);
        return allotments
                .find(session, Sql.ascii(party), Sql.ascii(product))
                .filter(allotment -> mandates.covers(session, party, product))
                .map(allotment -> new SheetTarget(
                        allotment,
                        partners.name(session, party).orElse(""),
                        catalogue.find(session, product).orElseThrow(),
                        parts.number(product).orElseThrow().tracing(),
                        parts.specification(product).orElseThrow().specification(),
                        allotments.left(session, allotment)));
    }
}
