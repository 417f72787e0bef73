package com.jitrace.app.governance.territory;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The chain's side of territories in the open database of a brand: its authorisations, and the entries that it adds to the outbox. */
@Dependent
class TerritoryOutboxRepository {
    /** @param commitments one for each territory, in their order */
    record Anchor(List<String> commitments, long submission) {}

    private final Outbox outbox;
    private final CommitmentFactory commitmentFactory;
    private final ReadModelQueries readModelQueries;
    private final ChainRulesVersion rules;
    private final TerritoryQueries territoryQueries;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    TerritoryOutboxRepository(
            Outbox outbox,
            CommitmentFactory commitmentFactory,
            ReadModelQueries readModelQueries,
            ChainRulesVersion rules,
            TerritoryQueries territoryQueries,
            CommitmentOpeningRepository commitmentOpeningRepository) {
        this.outbox = outbox;
        this.commitmentFactory = commitmentFactory;
        this.readModelQueries = readModelQueries;
        this.rules = rules;
        this.territoryQueries = territoryQueries;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    List<CertifiedAuthorisation> authorisationsOf(String party) {
        return readModelQueries.authorisationsOf(party);
    }

    Map<String, PartnerTerritory> territories() {
        return territoryQueries.byParty(readModelQueries.authorisations());
    }

    boolean isPassedOn(String authorisation, long now) {
        return readModelQueries.authorisations().stream()
                .anyMatch(one -> one.parent().equals(authorisation) && one.lasts(now));
    }

    long authorise(Party brand, SignedInUser by, AuthoriseStatement authorisation) {
        return outbox.add(brand.organisation(), brand.id(), "authorise", by, List.of(authorisation));
    }

    void revoke(Party brand, String authorisation) {
        outbox.addAgain(brand.organisation(), brand.id(), new RevokeAuthorisationStatement(authorisation));
    }

    /** Empty before rules 4. The note is a decision of its own, because a brand's own key signs nothing that its browser cannot show. */
    Optional<Anchor> anchor(Party brand, List<TerritoryDecision> rows) {
        if (!rules.haveNotes()) {
            return Optional.empty();
        }
        List<CommitmentOpening> openings = rows.stream()
                .map(row -> commitmentFactory.commitTo(CanonicalJson.EMPTY
                        .with("areas", row.areas().stream().sorted().toList())
                        .with("auth", row.authorisation())
                        .with("from", row.from())
                        .with("replaces", row.replaces().stream().sorted().toList())
                        .with("t", "territory")
                        .with("to", row.party())))
                .toList();
        commitmentOpeningRepository.insertMissing(openings);
        List<String> noted =
                openings.stream().map(CommitmentOpening::commitment).toList();
        return Optional.of(new Anchor(
                noted,
                outbox.addAgain(
                        brand.organisation(),
                        brand.id(),
                        noted.stream()
                                .<Statement>map(DocumentCommitmentStatement::new)
                                .toList())));
    }
}
