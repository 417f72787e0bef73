package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.sync.readmodel.PartOriginQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads the decisions of a receiving gate, with their present state on the chain. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
public class DecidedScanQueries {
    /** Most decisions in one list. */
    public static final int ROWS_MAX = 200;

    /** The state of a decision on the chain. */
    public enum Standing {
        /** Nothing was sent to the chain: the scanned thing is no part of this organisation, or the same refusal was sent shortly before. */
        NOTED,
        /** On its way to the chain; an accepted part counts as received only once it is final. */
        WAITING,
        /** The chain has it. */
        FINAL,
        /** The chain refused it; an accepted part must then be put aside. */
        REFUSED
    }

    /**
     * A decision.
     *
     * @param product name of the part number, or ""
     * @param chainReason the chain's coded reason for a refusal, or ""
     */
    public record View(GateScan scan, String product, Standing standing, String chainReason) {}

    private final Databases databases;

    private final CurrentUser user;
    private final Session session;
    private final ProductRepository productRepository;

    @Inject
    DecidedScanQueries(Databases databases, CurrentUser user, Session session, ProductRepository productRepository) {
        this.databases = databases;

        this.user = user;
        this.session = session;
        this.productRepository = productRepository;
    }

    /**
     * The decisions of a gate, newest first; empty when the organisation has no such gate.
     *
     * @param before only decisions with a smaller number; the largest long for the newest
     */
    public Optional<List<View>> newest(String gate, long before, int rowsMax) {
        return databases.inTransaction(
                user.required().organisation(),
                () -> Optional.ofNullable(session.find(ReceivingGate.class, gate))
                        .map(found -> session
                                .createQuery(
                                        "from GateScan s where s.gateId = :gate and s.place < :before order by s.place desc",
                                        GateScan.class)
                                .setParameter("gate", gate)
                                .setParameter("before", before)
                                .setMaxResults(Math.min(rowsMax, ROWS_MAX))
                                .list()
                                .stream()
                                .map(scan -> view(scan))
                                .toList()));
    }

    /** All decisions of an open or a closed gate, newest first. */
    public ListRows<View> page(String gate, ListQuery query) {
        OrganisationId self = user.required().organisation();
        SqlList list = new SqlList(
                        "id",
                        Sql.of(
                                "receiving_scan WHERE gate_id = ? AND ?",
                                Sql.ascii(gate),
                                SqlList.containing(query.text(), "seen, words, decided_by_name")),
                        "place DESC")
                .sortable("when", "place");
        return databases
                .inTransaction(self, () -> list.keys(session, query))
                .load(ids -> databases.inTransaction(
                        self,
                        () -> session.findMultiple(GateScan.class, ids).stream()
                                .map(this::view)
                                .toList()));
    }

    /** The decisions about a part and about the units in which it was shipped, oldest first. */
    public List<GateScan> about(BatchRef ref, int index) {
        return databases.inTransaction(
                user.required().organisation(),
                () -> Sql.of(
                                "SELECT id, decided_at, place FROM receiving_scan WHERE ref = ? AND item_index = ? UNION SELECT id, decided_at, place FROM receiving_scan WHERE unit_id IN"
                                        + " (?) ORDER BY decided_at, place LIMIT ?",
                                ref,
                                index,
                                PartOriginQueries.shippingUnitsOf(ref, index),
                                ROWS_MAX)
                        .texts(session)
                        .stream()
                        .map(id -> session.find(GateScan.class, id))
                        // a unit's label that is scanned again says nothing about the part
                        .filter(scan ->
                                scan.unit().isEmpty() || !scan.reasons().contains(GateRefusalReason.ALREADY_RECEIVED))
                        .toList());
    }

    public Optional<View> find(String scan) {
        return databases.inTransaction(
                user.required().organisation(),
                () -> Optional.ofNullable(session.find(GateScan.class, scan)).map(found -> view(found)));
    }

    private View view(GateScan scan) {
        OutboxMessage row = scan.outboxId() == 0 ? null : session.find(OutboxMessage.class, scan.outboxId());
        return new View(
                scan,
                scan.productId().isEmpty()
                        ? ""
                        : productRepository
                                .find(scan.productId())
                                .map(Product::name)
                                .orElse(""),
                row == null
                        ? Standing.NOTED
                        : switch (row.state()) {
                            case WAITING, HELD, SUBMITTED -> Standing.WAITING;
                            case FINAL -> Standing.FINAL;
                            case REFUSED -> Standing.REFUSED;
                        },
                row == null ? "" : row.reason());
    }
}
