package com.jitrace.app.consumer.campaign;

import com.jitrace.app.consumer.campaign.CampaignEffect.ScanRate;
import com.jitrace.app.consumer.scananalysis.ScannedItemQueries;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.release.ReleasedItemQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Reads a campaign's effect from the sums of checks and from the read model. */
@Dependent
class CampaignEffectQueries {
    /** Both periods must fit into the time for which checks are kept. */
    static final int DAYS_MAX = 90;

    private final ScannedItemQueries scannedItemQueries;
    private final ReleasedItemQueries releasedItemQueries;

    @Inject
    CampaignEffectQueries(ScannedItemQueries scannedItemQueries, ReleasedItemQueries releasedItemQueries) {
        this.scannedItemQueries = scannedItemQueries;
        this.releasedItemQueries = releasedItemQueries;
    }

    CampaignEffect of(Campaign campaign, LocalDate today) {
        LocalDate first = campaign.getFirstDay();
        LocalDate last = Collections.min(List.of(campaign.getLastDay(), today, first.plusDays(DAYS_MAX - 1)));
        long days = ChronoUnit.DAYS.between(first, last) + 1;
        return new CampaignEffect(
                rate(campaign, first, last, today), rate(campaign, first.minusDays(days), first.minusDays(1), today));
    }

    private Optional<ScanRate> rate(Campaign campaign, LocalDate first, LocalDate last, LocalDate today) {
        if (last.isBefore(first) || !ScannedItemQueries.areKept(first, today)) {
            return Optional.empty();
        }
        Sql batches = ReleasedItemQueries.batchesOf(campaign.getProductId().orElse(ProductId.NONE));
        long end = last.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
        List<String> countries =
                campaign.getMarkets().stream().map(AreaHierarchy::country).toList();
        return Optional.of(new ScanRate(
                        first,
                        last,
                        scannedItemQueries.count(batches, first, last, countries),
                        releasedItemQueries.countBefore(batches, end)))
                .filter(rate -> rate.released() > 0);
    }
}
