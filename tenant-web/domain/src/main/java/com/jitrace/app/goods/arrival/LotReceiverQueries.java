package com.jitrace.app.goods.arrival;

import com.jitrace.app.goods.despatch.DespatchRepository;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Shows a brand to whom a lot was shipped, for goods that have nothing but their lot number left. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class LotReceiverQueries {
    public static final int SHIPMENTS_MAX = 500;

    /**
     * @param shippedAt milliseconds since 1970
     * @param order its number, or ""
     * @param despatch its number, or ""
     */
    public record LotShipment(
            PartyId party, String receiver, long shippedAt, long items, String order, String despatch) {}

    private record Row(PartyId toParty, String entry, long shippedAt, long items) {}

    private final UnitOfWork unitOfWork;
    private final LotRepository lotRepository;
    private final Session session;
    private final DespatchRepository despatchRepository;
    private final PartnershipRepository partnershipRepository;

    @Inject
    LotReceiverQueries(
            UnitOfWork unitOfWork,
            LotRepository lotRepository,
            Session session,
            DespatchRepository despatchRepository,
            PartnershipRepository partnershipRepository) {
        this.lotRepository = lotRepository;
        this.unitOfWork = unitOfWork;
        this.session = session;
        this.despatchRepository = despatchRepository;
        this.partnershipRepository = partnershipRepository;
    }

    /** The shipments of the lot with this id, or of all with this label; the largest first. */
    public List<LotShipment> of(String lot) {
        return unitOfWork.inTransaction(() -> Sql.of(
                        "? ORDER BY items DESC, shipped_at LIMIT ?",
                        StockQueries.shipmentsOfLots(ids(lot)),
                        SHIPMENTS_MAX)
                .list(session, Row.class)
                .stream()
                .map(row -> shipment(row))
                .toList());
    }

    /** The label of the lot with this id. */
    public Optional<String> label(String id) {
        return unitOfWork.inTransaction(() -> lotRepository.label(Sql.ascii(id)));
    }

    private List<String> ids(String lot) {
        return Stream.concat(
                        Stream.of(Sql.ascii(lot)),
                        lotRepository.labelled(lot).stream().map(ProductionLot::id))
                .filter(id -> !id.isEmpty())
                .toList();
    }

    private LotShipment shipment(Row row) {
        Optional<DespatchAdvice> numbers = despatchRepository.adviceOf(row.entry());
        return new LotShipment(
                row.toParty(),
                partnershipRepository
                        .name(row.toParty())
                        .orElse(unitOfWork.user().organisationName()),
                row.shippedAt(),
                row.items(),
                numbers.map(DespatchAdvice::order).orElse(""),
                numbers.map(DespatchAdvice::despatch).orElse(""));
    }
}
