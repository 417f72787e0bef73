package com.jitrace.app.governance.tier;

import com.jitrace.app.goods.movement.GoodsReclaimService;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.partner.PartnerLookup;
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
public class PartnershipEndService {

    private final PartnerTreeService partnerTreeService;
    private final GoodsReclaimService goodsReclaimService;
    private final AuthorisationRevoker authorisationRevoker;
    private final TeamService teamService;
    private final SecurityLog log;

    @Inject
    PartnershipEndService(
            PartnerTreeService partnerTreeService,
            GoodsReclaimService goodsReclaimService,
            AuthorisationRevoker authorisationRevoker,
            TeamService teamService,
            SecurityLog log) {
        this.partnerTreeService = partnerTreeService;
        this.goodsReclaimService = goodsReclaimService;
        this.authorisationRevoker = authorisationRevoker;
        this.teamService = teamService;
        this.log = log;
    }

    /** The partner first, then all below it; empty when it is not the caller's. A distributor ends only those that it admitted itself. */
    public List<PartnerTreeService.TierRow> concerned(PartyId party) {

        List<PartnerTreeService.TierRow> branch = partnerTreeService.branch(party);
        return branch.isEmpty()
                        || (!branch.getFirst().ofOwnBrand() && branch.getFirst().level() > 1)
                ? List.of()
                : branch;
    }

    /**
     * It can be repeated, for stock that was left or has come in since.
     *
     * @param stockTo for a brand: its own party, or that of the partner who gets the stock; {@link PartyId#NONE} leaves it where it is
     */
    public RecordingResult end(PartyId party, PartyId stockTo) {
        SignedInUser admin = teamService.leader();
        List<PartnerTreeService.TierRow> rows = concerned(party);
        Set<PartyId> parties =
                rows.stream().map(PartnerTreeService.TierRow::party).collect(Collectors.toSet());
        if (rows.isEmpty()
                || !(stockTo.isEmpty()
                        || (rows.getFirst().ofOwnBrand()
                                && canReceive(stockTo, authorisationRevoker.ownParty(party), parties)))) {
            return new RecordingResult.NotRecorded(
                    List.of(new MovementRefusal("", rows.isEmpty() ? "tiers.unknown" : "tiers.receiver-bad")));
        }
        // the stock first: when it cannot go there, nothing has changed yet
        RecordingResult stock = stockTo.isEmpty()
                ? new RecordingResult.Waiting(List.of(), 0)
                : goodsReclaimService.reclaim(parties, stockTo);
        if (!(stock instanceof RecordingResult.Waiting moved)) {
            return stock;
        }
        List<Long> submissions = Stream.concat(
                        moved.outboxIds().stream(),
                        authorisationRevoker.end(authorisationRevoker.ownParty(party), parties).stream())
                .toList();
        if (submissions.isEmpty()
                && concerned(party).getFirst().state() == rows.getFirst().state()) {
            return new RecordingResult.NotRecorded(List.of(new MovementRefusal("", "tiers.nothing-to-end")));
        }
        log.record(admin, SecurityEvent.Kind.PARTNERSHIP_ENDED, rows.getFirst().name());
        return new RecordingResult.Waiting(submissions, moved.items());
    }

    /** Of the first partners that a search finds, those that can take over the stock of one that ends. */
    public List<PartnerLookup.Addressee> receivers(PartyId ending, String text, int countMax) {
        List<PartnerTreeService.TierRow> concerned = concerned(ending);
        return partnerTreeService.page(new ListQuery(text, "", false, 1, countMax + concerned.size())).rows().stream()
                .filter(row -> row.ofOwnBrand() && row.isAuthorised() && !concerned.contains(row))
                .map(row -> new PartnerLookup.Addressee(
                        row.party(), row.name(), row.details().number()))
                .toList();
    }

    /** The caller's party for the brand of one of its partners. */
    public PartyId ownParty(PartyId partner) {
        return authorisationRevoker.ownParty(partner).id();
    }

    private boolean canReceive(PartyId party, Party brand, Set<PartyId> ending) {
        return brand.id().equals(party)
                || (!ending.contains(party)
                        && partnerTreeService.branch(party).stream()
                                .limit(1)
                                .anyMatch(row -> row.ofOwnBrand() && row.isAuthorised()));
    }
}
