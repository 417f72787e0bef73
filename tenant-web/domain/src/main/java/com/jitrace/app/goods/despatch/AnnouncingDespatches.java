package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Lets a sender announce a despatch before its goods, or correct its lines afterwards. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class AnnouncingDespatches {
    public sealed interface Outcome {}

    public record Announced(String id) implements Outcome {}

    public record NotAnnounced(List<Refusal> refusals) implements Outcome {}

    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final Partners partners;
    private final DespatchBook book;

    @Inject
    AnnouncingDespatches(UnitOfWork unitOfWork, Organisations organisations, Partners partners, DespatchBook book) {
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.partners = partners;
        this.book = book;
    }

    public Outcome announce(String toParty, DespatchAdvice advice) {
        List<Refusal> refusals =
                advice.hasNumber() ? DespatchBook.refusals(advice) : List.of(new Refusal("", "despatch.no-number"));
        if (!refusals.isEmpty()) {
            return new NotAnnounced(refusals);
        }
        return organisations.parties(unitOfWork.user().organisation(), PartyScope.ACTIVE_OR_OFFERED).stream()
                .filter(from -> toParty.matches("[0-9a-f]{32}")
                        && partners.mayShip(from, toParty)
                        && partners.bothLast(from, toParty))
                .findFirst()
                .map(from -> new DespatchBook.Addressed(from, book.addressee(toParty), advice))
                .<Outcome>map(addressed -> new Announced(unitOfWork.inTransaction(() -> book.announce(addressed))))
                .orElseGet(() -> new NotAnnounced(List.of(new Refusal("", "partners.not-for-shipping"))));
    }
}
