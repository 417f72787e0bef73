package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.Units;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Correct;
import com.jitrace.chain.entry.EntryName;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Movement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans corrections of own records. The first record stays on the chain; a further entry restores the state before it, for the goods that no
 * later entry has touched.
 */
@ApplicationScoped
class CorrectionPlanner {
    private final Databases databases;
    private final Organisations organisations;
    private final Outbox outbox;
    private final Recording recording;
    private final CodeLookup codeLookup;

    @Inject
    CorrectionPlanner(
            Databases databases,
            Organisations organisations,
            Outbox outbox,
            Recording recording,
            CodeLookup codeLookup) {
        this.databases = databases;
        this.organisations = organisations;
        this.outbox = outbox;
        this.recording = recording;
        this.codeLookup = codeLookup;
    }

    MovementPlan correct(SignedIn who, long submission, Optional<PlaceInput> where) {
        OrganisationId self = who.organisation();
        Optional<Outbox.Certified> found = databases.of(self, session -> outbox.certified(session, submission));
        if (found.isEmpty()) {
            return MovementPlan.refused("", "capture.unknown-submission");
        }
        Outbox.Certified certified = found.get();
        List<Statement> movements = certified.statements().stream()
                .filter(s -> s instanceof Movement && !(s instanceof Correct))
                .toList();
        Optional<Party> party = organisations.partyById(certified.partyId());
        if (movements.isEmpty() || party.isEmpty()) {
            return MovementPlan.refused("", "capture.not-correctable");
        }
        List<BrandShare> shares = movements.stream()
                .map(s -> share(self, party.get(), ((Movement) s).goods()))
                .toList();
        return new MovementPlan.Ready(session -> {
            List<BrandShare> one = List.of(merged(shares));
            return recording.write(
                    session,
                    who,
                    recording.now("correct", where),
                    one,
                    (share, details) -> movements.stream()
                            .<Statement>map(s -> new Correct(
                                    ((Movement) s).goods(),
                                    new EntryName(
                                            certified.batchId(),
                                            certified.statements().indexOf(s)),
                                    details))
                            .toList());
        });
    }

    private BrandShare share(OrganisationId self, Party party, Goods goods) {
        Set<String> refs = goods instanceof Goods.Loose loose
                ? loose.items().stream().map(BatchItems::batch).collect(Collectors.toSet())
                : databases.of(
                        self,
                        session -> new Units(session)
                                .contents(((Goods.OfUnit) goods).unit()).stream()
                                        .map(row -> row.ref())
                                        .collect(Collectors.toSet()));
        Set<String> products = refs.stream()
                .map(codeLookup::locateFirst)
                .flatMap(Optional::stream)
                .map(IssuedItem::productId)
                .collect(Collectors.toSet());
        int count = goods instanceof Goods.Loose ? (int) goods.touches() : 0;
        return new BrandShare(party, party.tenant().equals(self), goods, products, count);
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
}
