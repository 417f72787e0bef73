package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.PartnerAdmissionRequestCreator;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Makes links for partners' first accounts. A listed partner gets its organisation with its first link, and keeps its party and its history. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class PartnerSignUpLinkService {
    public sealed interface Outcome {}

    /** Earlier links have ended; the token cannot be shown again. */
    public record Linked(String token) implements Outcome {}

    /** The partnership has ended, or the brand can have no further partner with an organisation now. */
    public record NotLinked(FieldFault fault) implements Outcome {}

    /** It has an account already, or the caller's organisation did not add it. */
    public record NoLink() implements Outcome {}

    private final Clock clock;
    private final PartnerAdmitterFinder partnerAdmitterFinder;
    private final PartnerAdmissionRequestCreator partnerAdmissionRequestCreator;
    private final ListedPartnerUpgrade upgrade;
    private final PartnerLookup partnerLookup;
    private final Projector projector;

    @Inject
    PartnerSignUpLinkService(
            Clock clock,
            PartnerAdmitterFinder partnerAdmitterFinder,
            PartnerAdmissionRequestCreator partnerAdmissionRequestCreator,
            ListedPartnerUpgrade upgrade,
            PartnerLookup partnerLookup,
            Projector projector) {
        this.clock = clock;
        this.partnerAdmitterFinder = partnerAdmitterFinder;
        this.partnerAdmissionRequestCreator = partnerAdmissionRequestCreator;
        this.upgrade = upgrade;
        this.partnerLookup = partnerLookup;
        this.projector = projector;
    }

    public Outcome renew(PartyId party) {
        List<PartnerAdmitter> all = partnerAdmitterFinder.all();
        for (PartnerAdmitter patron : all) {
            Optional<ListedPartnerRepository.ListedPartner> listed = upgrade.find(patron, party);
            if (listed.isPresent()) {
                return join(patron, listed.get());
            }
        }
        return all.isEmpty() ? new NoLink() : outcome(partnerAdmissionRequestCreator.renewLink(party));
    }

    private static Outcome outcome(Optional<String> token) {
        return token.<Outcome>map(Linked::new).orElseGet(NoLink::new);
    }

    private Outcome join(PartnerAdmitter patron, ListedPartnerRepository.ListedPartner listed) {
        OrganisationId brand = patron.party().tenant();
        Optional<String> refusal = partnerAdmitterFinder.isBrandSuspended(patron)
                ? Optional.of(BrandSuspension.REFUSAL)
                : partnerAdmissionRequestCreator
                        .againstNumber(brand)
                        .filter(any -> listed.organisationId().isEmpty());
        if (partnerLookup.hasEnded(listed.partyId())) {
            return new NotLinked(FieldFault.of("", "partners.ended-no-link"));
        } else if (refusal.isPresent()) {
            return new NotLinked(FieldFault.of("", refusal.get()));
        }
        return outcome(partnerLookup
                .directory(brand)
                .find(listed.partyId())
                .flatMap(entry ->
                        upgrade.prepare(brand, listed).flatMap(id -> join(brand, id, entry, listed.preset()))));
    }

    private Optional<String> join(
            OrganisationId brand,
            OrganisationId organisation,
            PartnerDirectoryEntry entry,
            AuthorisationPreset preset) {
        partnerAdmissionRequestCreator.createAdmitted(brand, organisation, entry.name());
        upgrade.connect(brand, organisation, entry.party());
        partnerLookup.add(brand, entry.party(), entry.name(), entry.parent(), clock.millis());
        projector.follow(organisation);
        Optional<String> token = partnerAdmissionRequestCreator.inviteFirst(organisation, entry.name(), preset.roles());
        upgrade.finish(brand, entry.party());
        return token;
    }
}
