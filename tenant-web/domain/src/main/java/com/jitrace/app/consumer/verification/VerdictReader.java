package com.jitrace.app.consumer.verification;

import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.projection.ProjectionProgress;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds a code's item in its brand's database and judges it. */
@Dependent
class VerdictReader {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final CodeLookup codeLookup;
    private final ItemFactsReader factsReader;
    private final ProofDataReader proofReader;
    private final SuppliedPartRecallFinder suppliedPartRecallFinder;

    @Inject
    VerdictReader(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            CodeLookup codeLookup,
            ItemFactsReader factsReader,
            ProofDataReader proofReader,
            SuppliedPartRecallFinder suppliedPartRecallFinder) {
        this.suppliedPartRecallFinder = suppliedPartRecallFinder;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.codeLookup = codeLookup;
        this.factsReader = factsReader;
        this.proofReader = proofReader;
    }

    record Asked(Optional<String> gtin, CheckLocation location, long now, boolean toProve) {}

    /** Empty when no brand issued this code, or issued it for another GTIN. */
    Optional<ProvableVerdict> read(Code code, Asked asked) {
        return codeLookup.issuer(code).flatMap(brand -> judge(brand, code, asked));
    }

    private Optional<ProvableVerdict> judge(OrganisationId issuer, Code code, Asked asked) {
        Optional<Organisation> brand = organisationDirectory.find(issuer);
        PartyId brandParty =
                organisationDirectory.ownParty(issuer).map(Party::id).orElse(PartyId.NONE);
        ProjectionProgress.Progress progress = factsReader.progressOf(issuer);
        Optional<Known> known = databases.readOnly(
                issuer,
                () -> codeLookup
                        .locate(issuer, code)
                        .filter(item -> asked.gtin().isEmpty()
                                || asked.gtin().get().equals(item.gtin().value()))
                        .map(item -> known(item, brandParty, progress, asked)));
        return known.map(found -> new ProvableVerdict(
                suppliedPartRecallFinder.addTo(verdict(found, brand, asked.location())),
                found.ground(),
                Optional.of(found.facts().checked(found.item()))));
    }

    private Known known(IssuedItem item, PartyId brandParty, ProjectionProgress.Progress progress, Asked asked) {
        ItemFactsReader.Gathered gathered = factsReader.gather(item, brandParty, progress, asked.now());
        return new Known(
                item,
                codeLookup.serial(item),
                gathered.facts(),
                asked.toProve() ? Optional.of(proofReader.of(item, gathered)) : Optional.empty());
    }

    private record Known(
            IssuedItem item, Optional<PrintedSerial> serial, VerdictItemFacts facts, Optional<ProofData> ground) {}

    private static Verdict verdict(Known known, Optional<Organisation> brand, CheckLocation location) {
        VerdictItemFacts facts = known.facts();
        VerdictRules judgement = VerdictRules.of(facts, location);
        return new Verdict(
                judgement.state(),
                known.item().code().value(),
                Optional.of(known.item()),
                brand.map(Organisation::name).orElse(""),
                brand.map(Organisation::domain).orElse(""),
                facts.sheet(),
                judgement.reasons().stream()
                        .map(reason -> known.serial()
                                .filter(serial -> reason.question() == Verdict.Question.ISSUED)
                                .map(serial -> new Verdict.Reason(
                                        reason.question(), reason.answer(), PublicSerialLookup.ADOPTED, serial.text()))
                                .orElse(reason))
                        .toList(),
                facts.journey(),
                facts.inside(),
                facts.sale(),
                facts.recall(),
                PlaceComparison.of(facts, location),
                facts.standing(),
                facts.record(),
                facts.label(),
                PackVerdictReasons.NONE);
    }
}
