package com.jitrace.app.consumer.campaign;

import com.jitrace.app.consumer.ownership.ClaimingItems;
import com.jitrace.app.consumer.ownership.CountingHiddenCodes;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerAnswer;
import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Exchanges an item's hidden code for a voucher. It stores which item got it, and nothing about the person. */
@ApplicationScoped
public class GivingVouchers {
    public sealed interface Outcome {}

    /** The same hidden code always gets the same voucher. */
    public record Given(String voucher) implements Outcome {}

    public enum NotGiven implements Outcome {
        MISTYPED,
        WRONG_CODE,
        NONE_LEFT;

        public String textKey() {
            return switch (this) {
                case MISTYPED -> "m.refused.MISTYPED";
                case WRONG_CODE -> "m.refused.HIDDEN_CODE";
                case NONE_LEFT -> "voucher.none";
            };
        }
    }

    private final Databases databases;
    private final OfferingVouchers offering;
    private final ClaimingItems claiming;
    private final CountingHiddenCodes counting;
    private final Events events;

    @Inject
    GivingVouchers(
            Databases databases,
            OfferingVouchers offering,
            ClaimingItems claiming,
            CountingHiddenCodes counting,
            Events events) {
        this.databases = databases;
        this.offering = offering;
        this.claiming = claiming;
        this.counting = counting;
        this.events = events;
    }

    /** The caller limits wrong attempts. */
    public Outcome give(OwnableItem item, String hiddenCode, Visit visit) {
        Optional<VoucherOffer> offer = offering.offer(item.verdict());
        if (offer.isEmpty()) {
            return NotGiven.NONE_LEFT;
        } else if (!CodeLookup.looksLikeHiddenCode(hiddenCode)) {
            return NotGiven.MISTYPED;
        } else if (claiming.checkHiddenCode(item, hiddenCode) instanceof OwnerAnswer.Refused) {
            counting.count(item, hiddenCode, "", visit);
            return NotGiven.WRONG_CODE;
        }
        return databases.of(
                item.issued().brand(),
                session -> take(
                        session,
                        Campaign.lock(session, offer.get().campaign().id()).orElseThrow(),
                        item));
    }

    /** The lock is the transaction's first statement, so these queries see what another web node has given. */
    private Outcome take(Session session, Campaign campaign, OwnableItem item) {
        List<String> earlier =
                Sql.of("SELECT code FROM voucher WHERE item = ?", item.id()).texts(session);
        if (!earlier.isEmpty()) {
            return new Given(earlier.getFirst());
        } else if (campaign.unused() == 0) {
            return NotGiven.NONE_LEFT;
        }
        String code = Sql.of("SELECT code FROM voucher WHERE campaign_id = ? AND item IS NULL LIMIT 1", campaign.id())
                .texts(session)
                .getFirst();
        Sql.of("UPDATE voucher SET item = ? WHERE code = ?", item.id(), code).execute(session);
        Sql.of("UPDATE campaign SET unused = unused - 1, given = given + 1 WHERE id = ?", campaign.id())
                .execute(session);
        events.publish(
                session,
                new VoucherGiven(
                        campaign.id(),
                        item.id(),
                        item.issued().productId(),
                        Hash.over(code.getBytes(StandardCharsets.US_ASCII)).hex(),
                        campaign.unused() - 1));
        if (campaign.unused() == 1) {
            events.publish(
                    session, new VouchersUsedUp(campaign.id(), campaign.title(), campaign.given() + 1, item.now()));
        }
        return new Given(code);
    }

    /** After a restore, because any of them may have been given since the backup. The brand is asked for new ones. */
    public void discardUnused(Session session, long now) {
        Sql.of(
                        "SELECT * FROM campaign WHERE unused > 0 AND last_day >= ? FOR UPDATE",
                        TimeZones.day(now, "").toEpochDay())
                .list(session, Campaign.class)
                .forEach(one -> events.publish(session, new VouchersUsedUp(one.id(), one.title(), one.given(), now)));
        Sql.of("DELETE FROM voucher WHERE item IS NULL").execute(session);
        Sql.of("UPDATE campaign SET unused = 0").execute(session);
    }
}
