package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.RaisingAlerts;
import com.jitrace.app.channel.alert.Strength;
import com.jitrace.app.geo.Areas;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.receiving.PartCameTwice;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Raises an alert for each part whose code came to a receiving gate twice. */
@ApplicationScoped
class RepeatedParts implements Subscriber {
    private final Databases databases;
    private final RaisingAlerts raising;
    private final BrandGoodsQueries brandGoodsQueries;

    @Inject
    RepeatedParts(Databases databases, RaisingAlerts raising, BrandGoodsQueries brandGoodsQueries) {
        this.databases = databases;
        this.raising = raising;
        this.brandGoodsQueries = brandGoodsQueries;
    }

    @Override
    public String name() {
        return "repeated-parts";
    }

    @Override
    public Set<String> types() {
        return Set.of(PartCameTwice.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        PartCameTwice part = event.as(PartCameTwice.class);
        databases.inTransaction(brand, () -> {
            return raising.raise(new AlertFinding(
                    AlertKind.PART_TWICE,
                    part.batch() + "/" + part.item(),
                    Strength.STRONG,
                    brandGoodsQueries.partner(part.sender()),
                    new AlertFinding.Goods(
                            brandGoodsQueries.product(part.batch()).orElse(""), "", part.batch(), part.item()),
                    new AlertFinding.Extent(
                            1,
                            part.times(),
                            Stream.of(part.region()).filter(Areas::known).toList()),
                    List.of()));
        });
        return Result.DONE;
    }
}
