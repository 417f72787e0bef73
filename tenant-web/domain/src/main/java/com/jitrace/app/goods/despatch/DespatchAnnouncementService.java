package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Lets a sender announce a despatch before its goods, or correct its lines afterwards. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class DespatchAnnouncementService {
    public sealed interface Outcome {}

    public record Announced(String id) implements Outcome {}

    public record NotAnnounced(List<MovementRefusal> refusals) implements Outcome {}

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final DespatchRecorder despatchRecorder;

    @Inject
    DespatchAnnouncementService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            DespatchRecorder despatchRecorder) {
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.despatchRecorder = despatchRecorder;
    }

    public Outcome announce(PartyId toParty, DespatchAdvice advice) {
        List<MovementRefusal> refusals = advice.hasNumber()
                ? DespatchRecorder.refusals(advice)
                : List.of(new MovementRefusal("", "despatch.no-number"));
        if (!refusals.isEmpty()) {
            return new NotAnnounced(refusals);
        }
        return organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.ACTIVE_OR_OFFERED).stream()
                .filter(from -> toParty.value().matches("[0-9a-f]{32}")
                        && partnerLookup.mayShip(from, toParty)
                        && partnerLookup.bothLast(from, toParty))
                .findFirst()
                .map(from -> new DespatchRecorder.Addressed(from, despatchRecorder.addressee(toParty), advice))
                .<Outcome>map(addressed ->
                        new Announced(unitOfWork.inTransaction(() -> despatchRecorder.announce(addressed))))
                .orElseGet(() -> new NotAnnounced(List.of(new MovementRefusal("", "partners.not-for-shipping"))));
    }
}
