package com.jitrace.app.goods.lot;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The units of a brand's products, in the caller's transaction on its database. What has none is counted in pieces. */
@Dependent
public class MaterialUnitRepository {
    private final Session session;

    @Inject
    MaterialUnitRepository(Session session) {
        this.session = session;
    }

    public MaterialMeasureUnit ofProduct(ProductId product) {
        return of(Sql.ascii(product));
    }

    /** @param lot its id */
    public MaterialMeasureUnit ofLot(String lot) {
        return of(Sql.of("(SELECT product_id FROM production_lot WHERE id = ?)", Sql.ascii(lot)));
    }

    private MaterialMeasureUnit of(Object product) {
        return Sql.of("SELECT unit FROM material WHERE product_id = ?", product)
                .first(session, row -> MaterialMeasureUnit.valueOf(row.getString("unit")))
                .orElse(MaterialMeasureUnit.PIECE);
    }

    /** The products whose unit was set. */
    public List<ProductId> products() {
        return Sql.of("SELECT product_id FROM material").ids(session, ProductId::new);
    }

    public void set(ProductId product, MaterialMeasureUnit unit) {
        Sql.of("REPLACE INTO material (product_id, unit) VALUES (?, ?)", product, unit.name())
                .execute(session);
    }
}
