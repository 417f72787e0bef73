package com.jitrace.demo;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.start.DemoSettings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Fills a new installation with demo data: an operator, a brand, a distributor, products, codes and their journeys. */
@ApplicationScoped
class DemoDataSeeder implements BackgroundWorker {
    private static final Logger LOG = Logger.getLogger(DemoDataSeeder.class.getName());
    static final Duration VALID = Duration.ofDays(365);

    static final String OPERATOR = "Demo operator";
    static final String BRAND = "Domaine du Moulin";
    static final String DISTRIBUTOR = "Nordlicht Handel";

    private final OrganisationDirectory organisationDirectory;
    private final DemoAdmission admission;
    private final DemoGoodsJourney demoGoodsJourney;
    private final DemoParts parts;
    private final DemoSettings settings;
    private final DemoBrands brands;
    private final Instance<RequestContextController> contexts;
    private final DemoAccounts accounts;
    private final DemoChainWaiter demoChainWaiter;

    @Inject
    DemoDataSeeder(
            OrganisationDirectory organisationDirectory,
            DemoAdmission admission,
            DemoGoodsJourney demoGoodsJourney,
            DemoParts parts,
            DemoSettings settings,
            DemoBrands brands,
            Instance<RequestContextController> contexts,
            DemoAccounts accounts,
            DemoChainWaiter demoChainWaiter) {
        this.demoChainWaiter = demoChainWaiter;
        this.organisationDirectory = organisationDirectory;
        this.admission = admission;
        this.demoGoodsJourney = demoGoodsJourney;
        this.parts = parts;
        this.settings = settings;
        this.brands = brands;
        this.contexts = contexts;
        this.accounts = accounts;
    }

    /**
     * Creates the demo data that the file does not list yet; an interrupted run continues where it stopped. What the tour shows comes first, on
     * several threads, because each organisation waits long for its new database.
     */
    @Override
    public void start(Threads threads) {
        if (!settings.enabled()) {
            return;
        }
        DemoProgress progress = new DemoProgress(settings);
        DemoFile wine = new DemoFile(settings.file(), demoChainWaiter.origin());
        DemoFile packs = wine.nextSection();
        DemoFile tiers = wine.nextSection();
        DemoFile distillery = wine.nextSection();
        CompletableFuture<Boolean> founded = new CompletableFuture<>();
        List<CompletableFuture<Boolean>> others = List.of(
                after(founded, threads, "tiers", () -> brands.makeTiers(tiers, demoChainWaiter, progress)),
                after(founded, threads, "brands", () -> {
                    brands.makeDistillery(distillery, demoChainWaiter, progress);
                    brands.makePumps(packs, demoChainWaiter, progress);
                    brands.makePassport(packs, demoChainWaiter, progress);
                }));
        threads.start("demo", () -> {
            complete(founded, () -> succeeds(() -> foundOperator(wine, progress)));
            boolean whole = founded.join()
                    && succeeds(() -> {
                        makeFirstBrand(wine, progress);
                        makeParts(wine, progress);
                    });
            boolean othersWhole = others.stream().filter(DemoDataSeeder::await).count() == others.size();
            progress.say(whole && othersWhole ? DemoProgress.READY : DemoProgress.INCOMPLETE);
            if (whole && !Thread.currentThread().isInterrupted()) {
                succeeds(() -> brands.makePacks(packs, demoChainWaiter));
            }
        });
    }

    private CompletableFuture<Boolean> after(
            CompletableFuture<Boolean> first, Threads threads, String name, Runnable work) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        threads.start("demo-" + name, () -> complete(done, () -> await(first) && succeeds(work)));
        return done;
    }

    /** Completes the result also after an error, so that no other thread waits for ever. */
    private static void complete(CompletableFuture<Boolean> result, BooleanSupplier work) {
        try {
            result.complete(work.getAsBoolean());
        } finally {
            result.complete(false);
        }
    }

    /** Returns false also when the server stops. */
    private static boolean await(CompletableFuture<Boolean> result) {
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean succeeds(Runnable work) {
        RequestContextController requests = contexts.get();
        boolean opened = requests.activate();
        try {
            work.run();
            return true;
        } catch (RuntimeException e) {
            LOG.log(Level.SEVERE, "demo data could not be seeded; the next start tries again", e);
            return false;
        } finally {
            if (opened) {
                requests.deactivate();
            }
            contexts.destroy(requests);
        }
    }

    private void makeParts(DemoFile demo, DemoProgress progress) {
        if (settings.parts() && demo.part("ASSEMBLED").isEmpty()) {
            progress.say("corks from their supplier into a bottle");
            demoChainWaiter.untilOpen();
            DemoGoodsJourney.Cast cast = new DemoGoodsJourney.Cast(
                    organisationDirectory.named(BRAND).orElseThrow().id(),
                    organisationDirectory.named(DISTRIBUTOR).orElseThrow().id());
            parts.make(demo, cast, accounts::as, demoChainWaiter);
            demo.write();
            LOG.log(Level.INFO, "demo suppliers and parts are ready");
        }
    }

    private void foundOperator(DemoFile demo, DemoProgress progress) {
        if (!demo.items.isEmpty()) {
            return;
        }
        progress.say("the operator");
        demoChainWaiter.untilOpen();
        Organisation operator = organisationDirectory.register(Organisation.Kind.OPERATOR, OPERATOR, null, "");
        accounts.open(demo, operator.id(), "operator", Set.of(Role.OPERATOR));
        accounts.open(demo, operator.id(), "operator-2", Set.of(Role.OPERATOR));
        demo.write();
        admission.foundOperator(demoChainWaiter);
    }

    private void makeFirstBrand(DemoFile demo, DemoProgress progress) {
        if (!demo.items.isEmpty()) {
            return;
        }
        progress.say("a winery and its distributor");
        Organisation brand = admission.admitBrand(BRAND, "domaine-du-moulin.example", "9506000", demoChainWaiter);
        accounts.open(demo, brand.id(), "brand-admin", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.open(demo, brand.id(), "brand-admin-2", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.open(demo, brand.id(), "brand-user", Set.of(Role.BRAND_USER));
        accounts.open(demo, brand.id(), "brand-clerk", Set.of(Role.CLERK));
        accounts.open(demo, brand.id(), "auditor", Set.of(Role.AUDITOR));
        Organisation distributor = organisationDirectory.register(Organisation.Kind.PARTNER, DISTRIBUTOR, null, "");
        accounts.open(demo, distributor.id(), "distributor", Set.of(Role.DISTRIBUTOR));
        accounts.open(demo, distributor.id(), "supplier", Set.of(Role.SUPPLIER));
        accounts.open(demo, distributor.id(), "clerk", Set.of(Role.CLERK));
        admission.admitPartner(brand.id(), distributor.id(), demoChainWaiter);
        progress.say("the wine's journey, with a copy, a diversion and a recall");
        demoGoodsJourney.travel(
                demo, new DemoGoodsJourney.Cast(brand.id(), distributor.id()), accounts::as, demoChainWaiter);
        accounts.issueKeys(demo);
        demo.write();
        LOG.log(Level.INFO, "demo data is ready: {0}", settings.file());
    }
}
