package com.jitrace.app.consumer.campaign;

import com.jitrace.app.organisation.tenancy.Sql;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/**
 * A campaign as it is stored.
 *
 * @param link where its vouchers are used, or ""
 * @param productId "" for all products
 * @param markets codes of countries and regions with blanks between them; "" for everywhere
 * @param firstDay counted since 1970 in UTC, like the last one; both belong to it
 * @param unused how many vouchers are left
 */
public record Campaign(
        String id,
        String title,
        String terms,
        String link,
        String productId,
        String markets,
        int firstDay,
        int lastDay,
        boolean stopped,
        int unused,
        int given) {
    public static final List<String> EXPORTED_TABLES = List.of("campaign", "voucher");

    public enum CampaignState {
        PLANNED,
        RUNNING,
        NO_VOUCHERS,
        ENDED
    }

    public CampaignState stateOn(LocalDate day) {
        if (stopped || day.isAfter(until())) {
            return CampaignState.ENDED;
        } else if (unused == 0) {
            return CampaignState.NO_VOUCHERS;
        }
        return day.isBefore(from()) ? CampaignState.PLANNED : CampaignState.RUNNING;
    }

    public LocalDate from() {
        return LocalDate.ofEpochDay(firstDay);
    }

    public LocalDate until() {
        return LocalDate.ofEpochDay(lastDay);
    }

    /** None for everywhere. */
    public List<String> areas() {
        return markets.isEmpty() ? List.of() : List.of(markets.split(" ", -1));
    }

    static Optional<Campaign> find(Session session, String id) {
        return Sql.of("SELECT * FROM campaign WHERE id = ?", Sql.ascii(id)).first(session, Campaign.class);
    }

    /** Each change of its vouchers takes this lock first. */
    static Optional<Campaign> lock(Session session, String id) {
        return Sql.of("SELECT * FROM campaign WHERE id = ? FOR UPDATE", Sql.ascii(id))
                .first(session, Campaign.class);
    }
}
