package com.jitrace.app.start.demo;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxRow;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Fills a new installation with demo data: an operator, a brand, a distributor, products, codes and their journeys. */
@ApplicationScoped
public class DemoSeeding {
    private static final Logger LOG = Logger.getLogger(DemoSeeding.class.getName());
    static final Duration VALID = Duration.ofDays(365);
    private static final long FINAL_MILLIS_MAX = 60_000;
    private static final long ASK_AGAIN_MILLIS = 100;

    static final String OPERATOR = "Demo operator";
    static final String BRAND = "Domaine du Moulin";
    static final String DISTRIBUTOR = "Nordlicht Handel";

    private final Organisations organisations;
    private final DemoAdmission admission;
    private final Outbox outbox;
    private final DemoJourney journey;
    private final DemoParts parts;
    private final DemoPlace place;
    private final DemoPacks packs;
    private final RequestContextController requests;
    private final ChainGateway chain;
    private final Clock clock;
    private final DemoAccounts accounts;

    @Inject
    DemoSeeding(
            Organisations organisations,
            DemoAdmission admission,
            Outbox outbox,
            DemoJourney journey,
            DemoParts parts,
            DemoPlace place,
            DemoPacks packs,
            RequestContextController requests,
            ChainGateway chain,
            Clock clock,
            DemoAccounts accounts) {
        this.organisations = organisations;
        this.admission = admission;
        this.outbox = outbox;
        this.journey = journey;
        this.parts = parts;
        this.place = place;
        this.packs = packs;
        this.requests = requests;
        this.chain = chain;
        this.clock = clock;
        this.accounts = accounts;
    }

    /** Creates the demo data unless the file lists them already; an interrupted run continues where it stopped. */
    public void seed() {
        DemoFile demo = new DemoFile(place.file(), chain.genesis().origin());
        boolean lacksParts = place.parts() && demo.parts.isEmpty();
        boolean lacksPacks = place.packs() && !packs.missing(demo).isEmpty();
        if (!demo.items.isEmpty() && !lacksParts && !lacksPacks) {
            return;
        }
        boolean opened = requests.activate();
        try {
            // validators in other processes may still be starting
            await(() -> chain.standstill().isEmpty());
            if (demo.items.isEmpty()) {
                seed(demo);
                LOG.log(Level.INFO, "demo data is ready: {0}", place.file());
            }
            if (lacksParts) {
                DemoJourney.Cast cast = new DemoJourney.Cast(
                        organisations.named(BRAND).orElseThrow().id(),
                        organisations.named(DISTRIBUTOR).orElseThrow().id());
                parts.make(demo, cast, accounts::as, new Waiting());
                demo.write();
                LOG.log(Level.INFO, "demo suppliers and parts are ready");
            }
            if (lacksPacks) {
                packs.make(
                        demo,
                        admission.admitBrand("Example Industries", "industries.example", "9527310", new Waiting()),
                        new Waiting());
            }
        } catch (RuntimeException e) {
            LOG.log(Level.SEVERE, "demo data could not be seeded; the next start tries again", e);
        } finally {
            if (opened) {
                requests.deactivate();
            }
        }
    }

    private final class Waiting implements DemoJourney.ChainWait {
        @Override
        public void untilFinal(OrganisationId organisation, long row) {
            awaitFinal(organisation, row);
        }

        @Override
        public void until(BooleanSupplier done) {
            await(done);
        }
    }

    private void seed(DemoFile demo) {
        Organisation operator = organisations.register(Organisation.Kind.OPERATOR, OPERATOR, null, "");
        accounts.open(demo, operator.id(), "operator", Set.of(Role.OPERATOR));
        accounts.open(demo, operator.id(), "operator-2", Set.of(Role.OPERATOR));
        demo.write();
        admission.foundOperator(new Waiting());
        Organisation brand = admission.admitBrand(BRAND, "domaine-du-moulin.example", "9506000", new Waiting());
        accounts.open(demo, brand.id(), "brand-admin", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.open(demo, brand.id(), "brand-admin-2", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.open(demo, brand.id(), "brand-user", Set.of(Role.BRAND_USER));
        accounts.open(demo, brand.id(), "brand-clerk", Set.of(Role.CLERK));
        accounts.open(demo, brand.id(), "auditor", Set.of(Role.AUDITOR));
        Organisation distributor = organisations.register(Organisation.Kind.PARTNER, DISTRIBUTOR, null, "");
        accounts.open(demo, distributor.id(), "distributor", Set.of(Role.DISTRIBUTOR));
        accounts.open(demo, distributor.id(), "supplier", Set.of(Role.SUPPLIER));
        accounts.open(demo, distributor.id(), "clerk", Set.of(Role.CLERK));
        admission.admitPartner(brand.id(), distributor.id(), new Waiting());
        journey.travel(demo, new DemoJourney.Cast(brand.id(), distributor.id()), accounts::as, new Waiting());
        accounts.issueKeys(demo);
        demo.write();
    }

    private void awaitFinal(OrganisationId organisation, long row) {
        await(() -> isFinal(organisation, row));
    }

    private boolean isFinal(OrganisationId organisation, long row) {
        OutboxRow stored = outbox.find(organisation, row).orElseThrow();
        if (stored.state() == OutboxRow.State.REFUSED) {
            throw new IllegalStateException(
                    "the chain refused " + stored.subject() + ": " + stored.reason() + " " + stored.detail());
        }
        return stored.state() == OutboxRow.State.FINAL;
    }

    private void await(BooleanSupplier done) {
        long deadline = clock.millis() + FINAL_MILLIS_MAX;
        while (!done.getAsBoolean()) {
            if (clock.millis() > deadline) {
                throw new IllegalStateException("the demo was not seeded in time");
            }
            try {
                chain.awaitBlockAfter(chain.head().height(), ASK_AGAIN_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("stopped while seeding", e);
            }
        }
    }
}
