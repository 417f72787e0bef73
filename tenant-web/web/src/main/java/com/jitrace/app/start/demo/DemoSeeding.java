package com.jitrace.app.start.demo;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Fills a new installation with demo data: an operator, a brand, a distributor, products, codes and their journeys. */
@ApplicationScoped
public class DemoSeeding {
    private static final Logger LOG = Logger.getLogger(DemoSeeding.class.getName());
    static final Duration VALID = Duration.ofDays(365);

    static final String OPERATOR = "Demo operator";
    static final String BRAND = "Domaine du Moulin";
    static final String DISTRIBUTOR = "Nordlicht Handel";

    private final Organisations organisations;
    private final DemoAdmission admission;
    private final DemoJourney journey;
    private final DemoParts parts;
    private final DemoPlace place;
    private final DemoBrands brands;
    private final RequestContextController requests;
    private final DemoAccounts accounts;
    private final DemoChain chain;

    @Inject
    DemoSeeding(
            Organisations organisations,
            DemoAdmission admission,
            DemoJourney journey,
            DemoParts parts,
            DemoPlace place,
            DemoBrands brands,
            RequestContextController requests,
            DemoAccounts accounts,
            DemoChain chain) {
        this.chain = chain;
        this.organisations = organisations;
        this.admission = admission;
        this.journey = journey;
        this.parts = parts;
        this.place = place;
        this.brands = brands;
        this.requests = requests;
        this.accounts = accounts;
    }

    /** Creates the demo data unless the file lists them already; an interrupted run continues where it stopped. */
    public void seed() {
        DemoFile demo = new DemoFile(place.file(), chain.origin());
        boolean lacksParts = place.parts() && demo.parts.isEmpty();
        if (!demo.items.isEmpty() && !lacksParts && !brands.areMissing(demo)) {
            return;
        }
        boolean opened = requests.activate();
        try {
            chain.untilOpen();
            if (demo.items.isEmpty()) {
                seed(demo);
                LOG.log(Level.INFO, "demo data is ready: {0}", place.file());
            }
            if (lacksParts) {
                DemoJourney.Cast cast = new DemoJourney.Cast(
                        organisations.named(BRAND).orElseThrow().id(),
                        organisations.named(DISTRIBUTOR).orElseThrow().id());

                parts.make(demo, cast, accounts::as, chain);
                demo.write();
                LOG.log(Level.INFO, "demo suppliers and parts are ready");
            }
            brands.makeMissing(demo, chain);
        } catch (RuntimeException e) {
            LOG.log(Level.SEVERE, "demo data could not be seeded; the next start tries again", e);
        } finally {
            if (opened) {
                requests.deactivate();
            }
        }
    }

    private void seed(DemoFile demo) {
        Organisation operator = organisations.register(Organisation.Kind.OPERATOR, OPERATOR, null, "");
        accounts.open(demo, operator.id(), "operator", Set.of(Role.OPERATOR));
        accounts.open(demo, operator.id(), "operator-2", Set.of(Role.OPERATOR));
        demo.write();
        admission.foundOperator(chain);
        Organisation brand = admission.admitBrand(BRAND, "domaine-du-moulin.example", "9506000", chain);
        accounts.open(demo, brand.id(), "brand-admin", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.open(demo, brand.id(), "brand-admin-2", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.open(demo, brand.id(), "brand-user", Set.of(Role.BRAND_USER));
        accounts.open(demo, brand.id(), "brand-clerk", Set.of(Role.CLERK));
        accounts.open(demo, brand.id(), "auditor", Set.of(Role.AUDITOR));
        Organisation distributor = organisations.register(Organisation.Kind.PARTNER, DISTRIBUTOR, null, "");
        accounts.open(demo, distributor.id(), "distributor", Set.of(Role.DISTRIBUTOR));
        accounts.open(demo, distributor.id(), "supplier", Set.of(Role.SUPPLIER));
        accounts.open(demo, distributor.id(), "clerk", Set.of(Role.CLERK));
        admission.admitPartner(brand.id(), distributor.id(), chain);
        journey.travel(demo, new DemoJourney.Cast(brand.id(), distributor.id()), accounts::as, chain);
        accounts.issueKeys(demo);
        demo.write();
    }
}
