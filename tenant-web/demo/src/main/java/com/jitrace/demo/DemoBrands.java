package com.jitrace.demo;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.start.DemoSettings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Makes those of the demo's further brands that its file does not list yet. */
@ApplicationScoped
class DemoBrands {
    private final DemoSettings settings;
    private final DemoAdmission admission;
    private final DemoPacks packs;
    private final DemoTiers tiers;
    private final DemoDistillery distillery;
    private final DemoPumps pumps;

    @Inject
    DemoBrands(
            DemoSettings settings,
            DemoAdmission admission,
            DemoPacks packs,
            DemoTiers tiers,
            DemoDistillery distillery,
            DemoPumps pumps) {
        this.pumps = pumps;
        this.settings = settings;
        this.admission = admission;
        this.packs = packs;
        this.tiers = tiers;
        this.distillery = distillery;
    }

    void makeTiers(DemoFile demo, DemoChainWaiter demoChainWaiter, DemoProgress progress) {
        if (settings.parts() && DemoTiers.affectedBike(demo).isEmpty()) {
            progress.say("makers of cells, batteries and bikes");
            demoChainWaiter.untilOpen();
            tiers.make(demo, demoChainWaiter);
            demo.write();
        }
    }

    void makeDistillery(DemoFile demo, DemoChainWaiter demoChainWaiter, DemoProgress progress) {
        if (settings.parts() && demo.cities.isEmpty()) {
            progress.say("a distillery with dealers in cities");
            demoChainWaiter.untilOpen();
            distillery.make(
                    demo, admission.admitBrand("示例酒业", "baijiu.example", "9527314", demoChainWaiter), demoChainWaiter);
        }
    }

    void makePumps(DemoFile demo, DemoChainWaiter demoChainWaiter, DemoProgress progress) {
        if (settings.parts() && demo.part(DemoPumps.UNTESTED).isEmpty()) {
            progress.say("pumps with an own rule");
            demoChainWaiter.untilOpen();
            pumps.make(demo, admitIndustries(demoChainWaiter), demoChainWaiter);
        }
    }

    private Organisation admitIndustries(DemoChainWaiter demoChainWaiter) {
        return admission.admitBrand("Example Industries", "industries.example", "9527310", demoChainWaiter);
    }

    /** The examples of the one pack that the tour shows. */
    void makePassport(DemoFile demo, DemoChainWaiter demoChainWaiter, DemoProgress progress) {
        List<PackDescription> shown = missingPacks(demo).stream()
                .filter(pack -> pack.id().equals(DemoTour.PACK))
                .toList();
        if (!shown.isEmpty()) {
            progress.say("a battery's passport");
            make(demo, shown, demoChainWaiter);
        }
    }

    void makePacks(DemoFile demo, DemoChainWaiter demoChainWaiter) {
        if (!missingPacks(demo).isEmpty()) {
            make(demo, missingPacks(demo), demoChainWaiter);
        }
    }

    private List<PackDescription> missingPacks(DemoFile demo) {
        return settings.packs() ? packs.missing(demo) : List.of();
    }

    private void make(DemoFile demo, List<PackDescription> some, DemoChainWaiter demoChainWaiter) {
        demoChainWaiter.untilOpen();
        packs.make(demo, admitIndustries(demoChainWaiter), some, demoChainWaiter);
    }
}
