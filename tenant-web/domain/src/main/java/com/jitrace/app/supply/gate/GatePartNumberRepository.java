package com.jitrace.app.supply.gate;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** The part numbers of receiving gates, in the caller's transaction. */
@Dependent
public class GatePartNumberRepository {

    record PartAtGate(GateExpectedPartNumber part, ReceivingGate gate) {}

    private final Session session;

    @Inject
    GatePartNumberRepository(Session session) {
        this.session = session;
    }

    /** The part numbers of a gate and those of the other open gates. */
    public GatePartNumberCoverage expectation(String gate) {
        // with the gates, which the caller then finds in its session
        List<GateExpectedPartNumber> all = session
                .createQuery(
                        "select p, g from GateExpectedPartNumber p, ReceivingGate g where g.id = p.id.gateId and g.closedAt = 0",
                        PartAtGate.class)
                .list()
                .stream()
                .map(PartAtGate::part)
                .toList();
        Set<ProductId> here = new HashSet<>();
        Set<ProductId> others = new HashSet<>();
        all.forEach(part -> (part.gateId().equals(gate) ? here : others).add(part.productId()));
        return new GatePartNumberCoverage(here, others);
    }

    /** The part numbers of a gate, even if it is closed. */
    public List<ProductId> of(String gate) {
        return session
                .createQuery(
                        "from GateExpectedPartNumber p where p.id.gateId = :gate order by p.id.productId",
                        GateExpectedPartNumber.class)
                .setParameter("gate", gate)
                .list()
                .stream()
                .map(GateExpectedPartNumber::productId)
                .toList();
    }

    public boolean hasOpenGateFor(Collection<String> products) {
        return session.createQuery(
                                "select count(p) from GateExpectedPartNumber p, ReceivingGate g where g.id = p.id.gateId"
                                        + " and g.closedAt = 0 and p.id.productId in (:products)",
                                Long.class)
                        .setParameterList("products", products)
                        .getSingleResult()
                > 0;
    }

    /** Makes these the gate's part numbers. */
    public void replace(String gate, Set<ProductId> products) {
        session.flush();
        Sql.of("DELETE FROM receiving_gate_part WHERE gate_id = ?", gate).execute(session);
        Sql.insert(
                session,
                "INSERT INTO receiving_gate_part (gate_id, product_id)",
                products.stream().map(product -> List.of(gate, product.value())).toList(),
                "");
    }
}
