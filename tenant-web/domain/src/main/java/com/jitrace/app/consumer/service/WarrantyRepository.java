package com.jitrace.app.consumer.service;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The warranties that a brand has offered. A change adds a row, so earlier offers stay. */
@Dependent
class WarrantyRepository {
    record Offer(int months, String terms, long setAt) {}

    private final Session session;

    @Inject
    WarrantyRepository(Session session) {
        this.session = session;
    }

    List<WarrantyService.OfferedWarranty> offered() {
        return Sql.of("""
                SELECT p.id, p.name, w.months, w.terms FROM warranty w JOIN product p ON p.id = w.product_id
                WHERE w.months > 0 AND w.id IN (SELECT MAX(id) FROM warranty GROUP BY product_id) ORDER BY p.name""")
                .list(
                        session,
                        row -> new WarrantyService.OfferedWarranty(
                                new ProductId(row.getString("id")),
                                row.getString("name"),
                                row.getInt("months"),
                                row.getString("terms")));
    }

    void insert(ProductId productId, int months, String terms, long now) {
        Sql.of(
                        "INSERT INTO warranty (product_id, months, terms, set_at) VALUES (?, ?, ?, ?)",
                        productId,
                        months,
                        terms,
                        now)
                .execute(session);
    }

    List<Offer> offersOf(ProductId productId) {
        return Sql.of("SELECT months, terms, set_at FROM warranty WHERE product_id = ? ORDER BY id", productId)
                .list(session, Offer.class);
    }
}
