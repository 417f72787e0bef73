package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.CountingChecks;
import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.hibernate.Session;

/** Gives verdicts from the read model. This works while the chain is unavailable; the verdict then says how old its record is. */
@ApplicationScoped
public class Verifying {
    private static final Logger LOG = Logger.getLogger(Verifying.class.getName());

    private final Databases databases;
    private final Organisations organisations;
    private final CodeLookup decoding;
    private final ItemFactsReader gathering;
    private final ProofDataReader grounding;
    private final CountingChecks counting;

    @Inject
    private Clock clock;

    @Inject
    Verifying(
            Databases databases,
            Organisations organisations,
            CodeLookup decoding,
            ItemFactsReader gathering,
            ProofDataReader grounding,
            CountingChecks counting) {
        this.databases = databases;
        this.organisations = organisations;
        this.decoding = decoding;
        this.gathering = gathering;
        this.grounding = grounding;
        this.counting = counting;
    }

    /** The verdict for a consumer. The check is counted for later verdicts. */
    public Verdict check(Optional<String> gtin, String typed, Optional<String> region, Visit visit) {
        return counted(answer(gtin, typed, region, false), region, visit).verdict();
    }

    /** The verdict without a place, and without counting a check. */
    public Verdict verify(String code) {
        return answer(Optional.empty(), code, Optional.empty(), false).verdict();
    }

    /** The same with the input for a proof, which is read in the transaction of the verdict. */
    public ProvableVerdict checkToProve(Optional<String> gtin, String typed, Optional<String> region, Visit visit) {
        return counted(answer(gtin, typed, region, true), region, visit);
    }

    private ProvableVerdict counted(ProvableVerdict answer, Optional<String> region, Visit visit) {
        Verdict verdict = answer.verdict();
        verdict.item()
                .ifPresent(item -> counting.count(
                        new CountingChecks.Checked(
                                item.brand(),
                                item.ref(),
                                item.index(),
                                verdict.standing().status()),
                        visit,
                        region.orElse("")));
        return answer;
    }

    /**
     * The verdict on a code with the input for a proof, without counting a check.
     *
     * @param gtin the 14 digits of the link, or empty when only a code was typed
     * @param typed the serial of the link, or the typed text
     * @param region the consumer's ISO 3166-2 region, or empty
     */
    public ProvableVerdict verifyToProve(Optional<String> gtin, String typed, Optional<String> region) {
        return answer(gtin, typed, region, true);
    }

    private ProvableVerdict answer(Optional<String> gtin, String typed, Optional<String> region, boolean toProve) {
        long now = clock.millis();
        try {
            Optional<Code> code = Code.read(typed);
            if (code.isEmpty()) {
                return nothing(State.MISTYPED, typed, now);
            }
            return decoding.issuer(code.get())
                    .flatMap(brand -> judge(brand, code.get(), new Asked(gtin, region, now, toProve)))
                    .orElseGet(() -> nothing(State.UNKNOWN, code.get().value(), now));
        } catch (RuntimeException e) {
            LOG.log(Level.SEVERE, "a code could not be checked", e);
            return nothing(State.UNAVAILABLE, typed, now);
        }
    }

    private record Asked(Optional<String> gtin, Optional<String> region, long now, boolean toProve) {}

    private static ProvableVerdict nothing(State state, String code, long now) {
        Verdict verdict = new Verdict(
                state,
                code,
                Optional.empty(),
                "",
                "",
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                "",
                Verdict.Standing.NONE,
                new Verdict.Record(0, 0, now, List.of()));
        return new ProvableVerdict(verdict, Optional.empty());
    }

    /** Item, facts and proof data are read in one transaction, because a transaction costs as much as five queries. */
    private Optional<ProvableVerdict> judge(OrganisationId issuer, Code code, Asked asked) {
        Optional<Organisation> brand = organisations.find(issuer);
        String brandParty =
                organisations.findParty(issuer, issuer).map(Party::id).orElse("");
        Optional<Known> known = databases.of(
                issuer,
                session -> decoding.locate(session, issuer, code)
                        .filter(item -> asked.gtin().isEmpty()
                                || asked.gtin().get().equals(item.gtin().value()))
                        .map(item -> known(session, item, brandParty, asked)));
        return known.map(found -> new ProvableVerdict(verdict(found, brand, asked.region()), found.ground()));
    }

    private Known known(Session session, IssuedItem item, String brandParty, Asked asked) {
        ItemFacts facts = gathering.gather(session, item, brandParty, asked.now());
        return new Known(
                item,
                facts,
                asked.toProve() ? Optional.of(grounding.of(session, item, facts.journey())) : Optional.empty());
    }

    private record Known(IssuedItem item, ItemFacts facts, Optional<ProofData> ground) {}

    private static Verdict verdict(Known known, Optional<Organisation> brand, Optional<String> region) {
        ItemFacts facts = known.facts();
        VerdictRules judgement = VerdictRules.of(facts, region);
        return new Verdict(
                judgement.state(),
                known.item().code().value(),
                Optional.of(known.item()),
                brand.map(Organisation::name).orElse(""),
                brand.map(Organisation::domain).orElse(""),
                facts.sheet(),
                judgement.reasons(),
                facts.journey(),
                facts.inside(),
                facts.sale(),
                facts.recall(),
                region.orElse(""),
                facts.standing(),
                facts.record());
    }
}
