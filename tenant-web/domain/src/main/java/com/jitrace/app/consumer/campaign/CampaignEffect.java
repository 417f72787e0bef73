package com.jitrace.app.consumer.campaign;

import com.jitrace.app.consumer.scananalysis.ScannedItems;
import com.jitrace.app.geo.Areas;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.release.ReleasedItems;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/**
 * The scan rate of a campaign's products on its days, and on as many days before it. A rate is missing before the first day, without released
 * items, and once the checks of its days are deleted.
 */
public record CampaignEffect(Optional<ScanRate> during, Optional<ScanRate> before) {
    /** Both periods must fit into the time for which checks are kept. */
    static final int DAYS_MAX = 90;

    /**
     * @param scanned items that were checked on these days; checks that are known to come from another country do not count
     * @param released items up to the last of these days, in all markets
     */
    public record ScanRate(LocalDate from, LocalDate until, long scanned, long released) {
        public double percent() {
            return Math.round(10_000.0 * scanned / released) / 100.0;
        }
    }

    static CampaignEffect of(Session session, Campaign campaign, LocalDate today) {
        LocalDate first = campaign.from();
        LocalDate last = Collections.min(List.of(campaign.until(), today, first.plusDays(DAYS_MAX - 1)));
        long days = ChronoUnit.DAYS.between(first, last) + 1;
        return new CampaignEffect(
                rate(session, campaign, first, last, today),
                rate(session, campaign, first.minusDays(days), first.minusDays(1), today));
    }

    private static Optional<ScanRate> rate(
            Session session, Campaign campaign, LocalDate first, LocalDate last, LocalDate today) {
        if (last.isBefore(first) || !ScannedItems.areKept(first, today)) {
            return Optional.empty();
        }
        Sql batches = ReleasedItems.batchesOf(campaign.productId());
        long end = last.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
        List<String> countries = campaign.areas().stream().map(Areas::country).toList();
        return Optional.of(new ScanRate(
                        first,
                        last,
                        ScannedItems.count(session, batches, first, last, countries),
                        ReleasedItems.countBefore(session, batches, end)))
                .filter(rate -> rate.released() > 0);
    }
}
