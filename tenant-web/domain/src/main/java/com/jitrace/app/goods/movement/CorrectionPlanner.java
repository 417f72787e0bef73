package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.Correct;
import com.jitrace.chain.entry.EntryName;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans corrections of own records. The first record stays on the chain; a further entry restores the state before it, for the goods that no
 * later entry has touched.
 */
@ApplicationScoped
class CorrectionPlanner {
    private final CertifiedRecords records;
    private final MovementRules rules;
    private final Recording recording;

    @Inject
    CorrectionPlanner(CertifiedRecords records, MovementRules rules, Recording recording) {
        this.records = records;
        this.rules = rules;
        this.recording = recording;
    }

    MovementPlan correct(SignedIn who, long submission, Optional<PlaceInput> where) {
        OrganisationId self = who.organisation();
        Optional<Outbox.Certified> found = records.find(self, submission);
        if (found.isEmpty()) {
            return MovementPlan.refused("", "capture.unknown-submission");
        }
        Outbox.Certified certified = found.get();
        List<Statement> movements = certified.statements().stream()
                .filter(s -> s instanceof com.jitrace.chain.entry.Movement && !(s instanceof Correct))
                .toList();
        List<BrandShare> shares = records.shares(
                self,
                certified,
                movements.stream().map(CorrectionPlanner::goods).toList());
        if (shares.isEmpty()) {
            return MovementPlan.refused("", "capture.not-correctable");
        }
        List<Refusal> refusals =
                rules.firstRefusals(self, Movement.of(Movement.Procedure.CORRECTION, "correct", where, shares));
        return MovementPlan.unless(refusals, session -> {
            List<BrandShare> one = List.of(merged(shares));
            return recording.write(
                    session,
                    who,
                    recording.now("correct", where),
                    one,
                    (share, details) -> movements.stream()
                            .<Statement>map(s -> new Correct(
                                    goods(s),
                                    new EntryName(
                                            certified.batchId(),
                                            certified.statements().indexOf(s)),
                                    details))
                            .toList());
        });
    }

    private static BrandShare merged(List<BrandShare> shares) {
        Set<String> products = new HashSet<>();
        shares.forEach(share -> products.addAll(share.products()));
        BrandShare first = shares.get(0);
        return new BrandShare(
                first.party(),
                first.own(),
                first.goods(),
                products,
                shares.stream().mapToInt(BrandShare::count).sum());
    }

    private static Goods goods(Statement movement) {
        return ((com.jitrace.chain.entry.Movement) movement).goods();
    }
}
