package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.lot.Lots;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.recording.AssemblySnapshot;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.CountedStock;
import com.jitrace.app.sync.readmodel.Genealogy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** Reads how many pieces without codes this organisation's parties hold. */
@ApplicationScoped
public class CountedLots {
    /**
     * Counted pieces that this organisation holds.
     *
     * @param lot id on the chain
     * @param label as printed, or "" when this organisation does not know it
     */
    public record Balance(String lot, String label, String productId, long quantity) {}

    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final Lots lots;

    @Inject
    CountedLots(UnitOfWork unitOfWork, Organisations organisations, Lots lots) {
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.lots = lots;
    }

    /** The ids of the parties whose stock counts as this organisation's. Call it outside transactions. */
    List<String> ownParties(OrganisationId self) {
        return organisations.parties(self).stream().map(Party::id).toList();
    }

    AssemblySnapshot.Counted counted(Session session, Set<String> own, AssemblyRecorder.Amount some) {
        Genealogy genealogy = new Genealogy(session);
        String lot = some.lot().matches("[0-9a-f]{32}")
                ? some.lot()
                : lots.labelled(session, some.lot().trim()).stream()
                        .findFirst()
                        .map(ProductionLot::id)
                        .orElse(some.lot());
        long there = own.stream()
                .flatMap(party -> genealogy.stock(lot, party).stream())
                .mapToLong(CountedStock::qty)
                .sum();
        return new AssemblySnapshot.Counted(
                lot, genealogy.lot(lot).map(CertifiedLot::productId).orElse(""), some.quantity(), there);
    }

    List<Balance> balances() {
        OrganisationId self = unitOfWork.user().organisation();
        List<String> own = ownParties(self);
        return unitOfWork.inDatabaseOf(self, session -> {
            Genealogy genealogy = new Genealogy(session);
            return own.stream()
                    .flatMap(party -> genealogy.stockAt(party).stream())
                    .map(some -> new Balance(
                            some.lot(),
                            lots.label(session, some.lot()).orElse(""),
                            genealogy
                                    .lot(some.lot())
                                    .map(CertifiedLot::productId)
                                    .orElse(""),
                            some.qty()))
                    .toList();
        });
    }
}
