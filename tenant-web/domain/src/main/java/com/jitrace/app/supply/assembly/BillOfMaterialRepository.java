package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.TracingMode;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** A brand's bills of material, in the caller's transaction on its database. */
@Dependent
class BillOfMaterialRepository {

    private final Session session;
    private final ProductRepository productRepository;

    @Inject
    BillOfMaterialRepository(Session session, ProductRepository productRepository) {
        this.productRepository = productRepository;
        this.session = session;
    }

    /** The newest version. */
    Optional<BillOfMaterialView> of(ProductId product) {
        return newest(product).map(this::bill);
    }

    /** Every version, newest first. */
    List<BillOfMaterial> versions(ProductId product) {
        return session.createQuery(
                        "from BillOfMaterial b where b.productId = :product order by b.version desc",
                        BillOfMaterial.class)
                .setParameter("product", Sql.ascii(product))
                .list();
    }

    Optional<BillOfMaterial> newest(ProductId product) {
        return versions(product).stream().findFirst();
    }

    BillOfMaterialView bill(BillOfMaterial row) {
        List<BillOfMaterialView.Line> lines = session
                .createQuery(
                        "from BillOfMaterialLine l where l.id.billId = :bill order by l.id.partId",
                        BillOfMaterialLine.class)
                .setParameter("bill", row.id())
                .list()
                .stream()
                .map(BillOfMaterialLine::line)
                .toList();
        return new BillOfMaterialView(row.productId(), row.version(), lines);
    }

    /** Stores a bill with its lines, and updates the product's flag for shown parts. */
    void keep(BillOfMaterial row, BillOfMaterialView bill) {
        session.persist(row);
        session.flush();
        bill.lines().forEach(line -> session.persist(new BillOfMaterialLine(row.id(), line)));
        session.flush();
        productRepository.setShowsParts(bill.product(), bill.showsParts());
    }

    /** Whether a product is among these parts or, at any depth, among theirs; it would then contain itself. */
    boolean within(ProductId product, List<BillOfMaterialView.Line> lines) {
        Deque<ProductId> open = new ArrayDeque<>(
                lines.stream().map(BillOfMaterialView.Line::part).toList());
        Set<ProductId> seen = new HashSet<>(open);
        while (!open.isEmpty()) {
            ProductId part = open.remove();
            if (part.equals(product)) {
                return true;
            }
            of(part).ifPresent(bill -> bill.lines().stream()
                    .map(BillOfMaterialView.Line::part)
                    .filter(seen::add)
                    .forEach(open::add));
        }
        return false;
    }

    /** The part numbers that the newest bills trace in one of these ways. */
    List<ProductId> partsInUse(List<TracingMode> ways) {
        return Sql.of(
                        "SELECT DISTINCT l.part_id FROM bill_line l JOIN bill_of_material b ON b.id = l.bill_id WHERE l.tracing IN (?)"
                                + " AND NOT EXISTS (SELECT 1 FROM bill_of_material n WHERE n.product_id = b.product_id AND n.version > b.version)",
                        ways.stream().map(TracingMode::name).toList())
                .ids(session, ProductId::new);
    }
}
