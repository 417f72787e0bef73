package com.jitrace.app.start.demo;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Makes the demo's further brands. New ones come last, so that the entries of the demo's file keep their order. */
@ApplicationScoped
class DemoBrands {
    private final DemoPlace place;
    private final DemoAdmission admission;
    private final DemoPacks packs;
    private final DemoTiers tiers;
    private final DemoDistillery distillery;

    @Inject
    DemoBrands(DemoPlace place, DemoAdmission admission, DemoPacks packs, DemoTiers tiers, DemoDistillery distillery) {
        this.place = place;
        this.admission = admission;
        this.packs = packs;
        this.tiers = tiers;
        this.distillery = distillery;
    }

    boolean areMissing(DemoFile demo) {
        return lacksPacks(demo) || lacksTiers(demo) || lacksDistillery(demo);
    }

    void makeMissing(DemoFile demo, DemoJourney.ChainWait done) {
        if (lacksPacks(demo)) {
            packs.make(demo, admission.admitBrand("Example Industries", "industries.example", "9527310", done), done);
        }
        if (lacksTiers(demo)) {
            tiers.make(demo, done);
            demo.write();
        }
        if (lacksDistillery(demo)) {
            distillery.make(demo, admission.admitBrand("示例酒业", "baijiu.example", "9527314", done), done);
        }
    }

    private boolean lacksPacks(DemoFile demo) {
        return place.packs() && !packs.missing(demo).isEmpty();
    }

    private boolean lacksTiers(DemoFile demo) {
        return place.parts() && DemoTiers.affectedBike(demo).isEmpty();
    }

    private boolean lacksDistillery(DemoFile demo) {
        return place.parts() && demo.cities.isEmpty();
    }
}
