package com.jitrace.app.goods.context;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.identifier.PartyId;
import java.time.Instant;
import java.util.Optional;

/**
 * What contexts are made for.
 *
 * @param region where "today" is, or "" for the item's last place
 * @param releaseLot the label of the lot that a planned release names, or ""
 * @param own the version of the brand's own rules that is asked beside its packs
 */
public record PackContextPurpose(
        Purpose purpose,
        PartyId brandParty,
        String brandName,
        Instant now,
        String region,
        String releaseLot,
        Optional<BrandOwnRulePack> own) {
    public enum Purpose {
        /** With the product's present data, so that the brand can mend what stops a step. */
        RULES,
        /** With the product's data as the item's label has them. */
        CONSUMER,
        /** With the names of brand and partners. */
        REPORT
    }

    public PackContextPurpose(
            Purpose purpose, PartyId brandParty, String brandName, Instant now, String region, String releaseLot) {
        this(purpose, brandParty, brandName, now, region, releaseLot, Optional.empty());
    }

    public static PackContextPurpose of(Purpose purpose, PartyId brandParty, Instant now) {
        return new PackContextPurpose(purpose, brandParty, "", now, "", "");
    }

    public PackContextPurpose withOwn(Optional<BrandOwnRulePack> rules) {
        return new PackContextPurpose(purpose, brandParty, brandName, now, region, releaseLot, rules);
    }

    /** With these rules only if they concern the step or the verdict, because contexts cost queries. */
    public PackContextPurpose withOwn(BrandOwnRulePack rules, String point) {
        return withOwn(Optional.of(rules).filter(one -> one.concerns(point)));
    }
}
