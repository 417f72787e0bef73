package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.entry.Stock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Checks the lot, the quantity and the addressee of counted pieces that come in, go out or are handed over. */
@ApplicationScoped
class CountedFlows {
    private static final int LABEL_CHARACTERS_MAX = 40;

    private final UnitOfWork unitOfWork;
    private final Catalogue catalogue;
    private final Organisations organisations;
    private final Partners partners;
    private final BenchMovements movements;

    @Inject
    CountedFlows(
            UnitOfWork unitOfWork,
            Catalogue catalogue,
            Organisations organisations,
            Partners partners,
            BenchMovements movements) {
        this.unitOfWork = unitOfWork;
        this.catalogue = catalogue;
        this.organisations = organisations;
        this.partners = partners;
        this.movements = movements;
    }

    Recorded ofOwnLot(String product, String label, AssemblyRecorder.Flow flow, Optional<PlaceInput> where) {
        if (label.isBlank() || label.trim().length() > LABEL_CHARACTERS_MAX) {
            return refused(label, "capture.lot-form");
        }
        if (!unitOfWork.inOwnDatabase(
                session -> catalogue.find(session, product).isPresent())) {
            return refused(product, "assembly.bill-product");
        }
        return record(
                unitOfWork.user().organisation(),
                flow,
                party -> movements.countLabelled(party, product, label.trim(), flow, where));
    }

    Recorded ofLot(OrganisationId brand, String lot, AssemblyRecorder.Flow flow, Optional<PlaceInput> where) {
        return lot.matches("[0-9a-f]{32}")
                ? record(brand, flow, party -> movements.count(party, lot, flow, where))
                : refused(lot, "assembly.lot-unknown");
    }

    private Recorded record(OrganisationId brand, AssemblyRecorder.Flow flow, Function<Party, Recorded> count) {
        if (flow.quantity() < 1 || flow.quantity() > Limits.NUMBER_MAX) {
            return refused("", "assembly.quantity");
        }
        boolean over = flow.way() == Stock.Flow.OVER;
        if (over != flow.to().filter(to -> to.matches("[0-9a-f]{32}")).isPresent()) {
            return refused("", "capture.unknown-addressee");
        }
        Optional<Party> party = organisations.findParty(unitOfWork.user().organisation(), brand);
        if (party.isEmpty()) {
            return refused("", "capture.not-a-partner");
        }
        return flow.to()
                        .filter(to -> !partners.mayShip(party.get(), to) || !partners.bothLast(party.get(), to))
                        .isPresent()
                ? refused("", "partners.not-for-shipping")
                : count.apply(party.get());
    }

    private static Recorded refused(String subject, String code) {
        return new Recorded.NotRecorded(List.of(new Refusal(subject, code)));
    }
}
