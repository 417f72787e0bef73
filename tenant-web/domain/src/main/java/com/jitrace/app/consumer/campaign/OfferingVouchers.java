package com.jitrace.app.consumer.campaign;

import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.scananalysis.ItemWay;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.Verifying;
import com.jitrace.app.consumer.verification.Wording;
import com.jitrace.app.geo.Areas;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.hidden.HiddenCodeRanges;
import com.jitrace.app.goods.translation.BrandPhrases;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the campaign for an item. Its market is taken from the record, because a consumer could name any place. */
@ApplicationScoped
public class OfferingVouchers {
    /** For so long after its campaign, a buyer can look a voucher up again. */
    static final int SHOWN_AGAIN_DAYS = 90;

    private static final QueryCache.Query<List<Campaign>> RECENT = new QueryCache.Query<>("campaign");

    private final Databases databases;
    private final QueryCache cache;
    private final Verifying verifying;
    private final HiddenCodeRanges hiddenCodes;
    private final BrandPhrases phrases;

    @Inject
    OfferingVouchers(
            Databases databases,
            QueryCache cache,
            Verifying verifying,
            HiddenCodeRanges hiddenCodes,
            BrandPhrases phrases) {
        this.databases = databases;
        this.cache = cache;
        this.verifying = verifying;
        this.hiddenCodes = hiddenCodes;
        this.phrases = phrases;
    }

    /** Empty beside a warning or a doubt, for a label without a hidden code, and when no voucher is left. */
    public Optional<VoucherOffer> offer(Verdict verdict) {
        return verdict.item()
                .filter(item -> new Wording(verdict, Texts.in(Language.ENGLISH)).isGoodNews())
                .filter(item -> hiddenCodes.include(item.brand(), item.ref(), item.index()))
                .flatMap(item -> offer(verdict, item));
    }

    private Optional<VoucherOffer> offer(Verdict verdict, IssuedItem item) {
        LocalDate today = TimeZones.day(verdict.record().checkedAt(), "");
        List<Campaign> ofProduct = recent(item.brand(), today).stream()
                .filter(one -> one.productId().isEmpty() || one.productId().equals(item.productId()))
                .toList();
        if (ofProduct.isEmpty()) {
            return Optional.empty();
        }
        List<String> collected = databases.read(
                item.brand(),
                Sql.of("SELECT campaign_id FROM voucher WHERE item = ?", item.ref() + "/" + item.index())::texts);
        Optional<Campaign> campaign = collected.isEmpty()
                ? inMarket(
                        ofProduct.stream()
                                .filter(one -> one.stateOn(today) == Campaign.CampaignState.RUNNING)
                                .toList(),
                        verdict)
                : ofProduct.stream().filter(one -> collected.contains(one.id())).findFirst();
        return campaign.map(one -> new VoucherOffer(
                one, phrases.of(item.brand(), List.of(one.title(), one.terms())), !collected.isEmpty()));
    }

    /** Newest first. */
    private List<Campaign> recent(OrganisationId brand, LocalDate today) {
        Sql recent = Sql.of(
                "SELECT * FROM campaign WHERE last_day >= ? AND unused + given > 0 ORDER BY created_at DESC, id",
                today.toEpochDay() - SHOWN_AGAIN_DAYS);
        return databases.read(
                brand,
                session -> cache.get(session, RECENT, List.of(today), () -> recent.list(session, Campaign.class)));
    }

    private Optional<Campaign> inMarket(List<Campaign> running, Verdict verdict) {
        Set<String> market = running.stream().allMatch(one -> one.areas().isEmpty()) ? Set.of() : marketOf(verdict);
        return running.stream()
                .filter(one ->
                        one.areas().isEmpty() || market.stream().anyMatch(area -> Areas.overlap(one.areas(), area)))
                .findFirst();
    }

    /** Where it was sold or last recorded; its partner's territory while nothing is recorded there. */
    private Set<String> marketOf(Verdict verdict) {
        if (verdict.sale().isPresent()) {
            return Set.of(verdict.sale().get().region());
        }
        ItemWay way =
                verifying.look(verdict.code()).checked().map(CheckedItem::way).orElse(ItemWay.UNKNOWN);
        return way.withPartner() && !Areas.overlap(way.territory(), way.lastRegion())
                ? way.territory()
                : Set.of(way.lastRegion());
    }
}
