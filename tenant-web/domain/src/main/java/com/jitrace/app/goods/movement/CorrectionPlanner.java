package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.Correct;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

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
        List<Reversal> reversals = records.reversals(self, certified);
        List<Goods> goods =
                reversals.stream().flatMap(one -> one.goods().stream()).toList();
        List<BrandShare> shares = records.shares(self, certified, goods);
        if (shares.isEmpty()) {
            return MovementPlan.refused(
                    "", reversals.isEmpty() || !goods.isEmpty() ? "capture.not-correctable" : "capture.moved-on");
        }
        List<Refusal> refusals =
                rules.firstRefusals(self, Movement.of(Movement.Procedure.CORRECTION, Act.CORRECT, where, shares));
        BrandShare all = BrandShare.together(goods.getFirst(), shares)
                .of(
                        goods.getFirst(),
                        reversals.stream().mapToInt(Reversal::items).sum());
        return MovementPlan.unless(refusals, session -> {
            Recorded recorded = recording.write(
                    session,
                    who,
                    recording.now(Act.CORRECT, where),
                    List.of(all),
                    (share, details) -> statements(reversals, details));
            return recorded instanceof Recorded.Waiting waiting ? waiting.without(movedOn(reversals)) : recorded;
        });
    }

    private static List<Statement> statements(List<Reversal> reversals, Details details) {
        return reversals.stream()
                .<Statement>flatMap(one -> one.goods().map(goods -> new Correct(goods, one.entry(), details)).stream())
                .toList();
    }

    private static List<NamedGoods> movedOn(List<Reversal> reversals) {
        return reversals.stream().map(Reversal::movedOn).reduce(Pieces.NONE, Pieces::or).stretches().stream()
                .map(some -> NamedGoods.items(
                        some.ref(), some.span().first(), some.span().last()))
                .toList();
    }
}
