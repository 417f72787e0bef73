package com.jitrace.demo;

import com.jitrace.app.extension.BrandPackSettings;
import com.jitrace.app.extension.InstalledPackRegistry;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackSettingsService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.table.SaveResult;
import com.jitrace.spi.Example;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Fills the demo's second brand, which switches on each installed pack that has examples. */
@ApplicationScoped
class DemoPacks {
    private static final Logger LOG = Logger.getLogger(DemoPacks.class.getName());
    static final String ADMIN = "packs-admin";

    private final InstalledPackRegistry installedPackRegistry;
    private final PackSettingsService packSettingsService;
    private final DemoAccounts accounts;
    private final DemoExampleItems items;
    private final DemoCodeExport demoCodeExport;

    @Inject
    DemoPacks(
            InstalledPackRegistry installedPackRegistry,
            PackSettingsService packSettingsService,
            DemoAccounts accounts,
            DemoExampleItems items,
            DemoCodeExport demoCodeExport) {
        this.installedPackRegistry = installedPackRegistry;
        this.packSettingsService = packSettingsService;
        this.accounts = accounts;
        this.items = items;
        this.demoCodeExport = demoCodeExport;
    }

    /** The packs whose examples the file does not list yet. */
    List<PackDescription> missing(DemoFile demo) {
        return installedPackRegistry.all().stream()
                .filter(pack -> !pack.examples().isEmpty()
                        && demo.packs.stream().noneMatch(item -> item.pack().equals(pack.id())))
                .toList();
    }

    void make(DemoFile demo, Organisation brand, List<PackDescription> packs, DemoGoodsJourney.ChainWait done) {
        accounts.open(demo, brand.id(), ADMIN, Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.open(demo, brand.id(), ADMIN + "-2", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.issueKeys(demo);
        demo.write();
        for (PackDescription pack : packs) {
            try {
                demo.packs.addAll(examples(brand, pack, done));
                demo.write();
            } catch (IllegalStateException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LOG.log(
                        Level.SEVERE,
                        "the demo lacks the examples of the pack " + pack.id() + "; the next start tries again",
                        e);
            }
        }
    }

    private List<DemoFile.ExampleItem> examples(
            Organisation brand, PackDescription pack, DemoGoodsJourney.ChainWait done) {
        String login = ADMIN + "@demo";
        if (accounts.as(
                        login,
                        () -> packSettingsService.choose(new BrandPackSettings(pack.id(), true, Map.of(), false)))
                instanceof SaveResult.NotStored refused) {
            throw new IllegalStateException("the pack was not switched on: " + refused);
        }
        List<DemoFile.ExampleItem> made = new ArrayList<>();
        for (Example example : pack.examples()) {
            BatchRef ref = accounts.as(login, () -> items.make(brand, pack, example, done));
            demoCodeExport
                    .lines(ADMIN, ref, accounts::as, done)
                    .forEach(row ->
                            made.add(new DemoFile.ExampleItem(pack.id(), example.name(), row[3], row[1], row[2])));
        }
        return made;
    }
}
