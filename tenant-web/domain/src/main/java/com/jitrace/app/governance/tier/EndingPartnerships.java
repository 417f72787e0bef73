package com.jitrace.app.governance.tier;

import com.jitrace.app.goods.movement.ReclaimingGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Ends the authorisations of a partner and of those below it. A brand takes the stock that is left back, or hands it on. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class EndingPartnerships {

    private final ListingTiers tiers;
    private final ReclaimingGoods reclaiming;
    private final Revocations revocations;
    private final Team team;
    private final SecurityLog log;

    @Inject
    EndingPartnerships(
            ListingTiers tiers, ReclaimingGoods reclaiming, Revocations revocations, Team team, SecurityLog log) {
        this.tiers = tiers;
        this.reclaiming = reclaiming;
        this.revocations = revocations;
        this.team = team;
        this.log = log;
    }

    /** The partner first, then all below it; empty when it is not the caller's. A distributor ends only those that it admitted itself. */
    public List<ListingTiers.TierRow> concerned(String party) {

        List<ListingTiers.TierRow> branch = tiers.branch(party);
        return branch.isEmpty()
                        || (!branch.getFirst().ofOwnBrand() && branch.getFirst().level() > 1)
                ? List.of()
                : branch;
    }

    /**
     * It can be repeated, for stock that was left or has come in since.
     *
     * @param stockTo for a brand: its own party, or that of the partner who gets the stock; "" leaves it where it is
     */
    public Recorded end(String party, String stockTo) {
        SignedIn admin = team.leader();
        List<ListingTiers.TierRow> rows = concerned(party);
        Set<String> parties = rows.stream().map(ListingTiers.TierRow::party).collect(Collectors.toSet());
        if (rows.isEmpty()
                || !(stockTo.isEmpty()
                        || (rows.getFirst().ofOwnBrand()
                                && canReceive(stockTo, revocations.ownParty(party), parties)))) {
            return new Recorded.NotRecorded(
                    List.of(new Refusal("", rows.isEmpty() ? "tiers.unknown" : "tiers.receiver-bad")));
        }
        // the stock first: when it cannot go there, nothing has changed yet
        Recorded stock = stockTo.isEmpty() ? new Recorded.Waiting(List.of(), 0) : reclaiming.reclaim(parties, stockTo);
        if (!(stock instanceof Recorded.Waiting moved)) {
            return stock;
        }
        List<Long> submissions = Stream.concat(
                        moved.outboxIds().stream(), revocations.end(revocations.ownParty(party), parties).stream())
                .toList();
        if (submissions.isEmpty()
                && concerned(party).getFirst().state() == rows.getFirst().state()) {
            return new Recorded.NotRecorded(List.of(new Refusal("", "tiers.nothing-to-end")));
        }
        log.record(admin, SecurityEvent.Kind.PARTNERSHIP_ENDED, rows.getFirst().name());
        return new Recorded.Waiting(submissions, moved.items());
    }

    /** Of the first partners that a search finds, those that can take over the stock of one that ends. */
    public List<Partners.Addressee> receivers(String ending, String text, int countMax) {
        List<ListingTiers.TierRow> concerned = concerned(ending);
        return tiers.page(new ListQuery(text, "", false, 1, countMax + concerned.size())).rows().stream()
                .filter(row -> row.ofOwnBrand() && row.isAuthorised() && !concerned.contains(row))
                .map(row -> new Partners.Addressee(
                        row.party(), row.name(), row.details().number()))
                .toList();
    }

    /** The caller's party for the brand of one of its partners. */
    public String ownParty(String partner) {
        return revocations.ownParty(partner).id();
    }

    private boolean canReceive(String party, Party brand, Set<String> ending) {
        return brand.id().equals(party)
                || (!ending.contains(party)
                        && tiers.branch(party).stream()
                                .limit(1)
                                .anyMatch(row -> row.ofOwnBrand() && row.isAuthorised()));
    }
}
