package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code product_draft} in the open database. */
@Dependent
class ProductDraftRepository {

    private final Session session;

    @Inject
    ProductDraftRepository(Session session) {
        this.session = session;
    }

    void store(Gtin gtin, ProductData sheet, long now) {
        Sql.of(
                        "REPLACE INTO product_draft (gtin, name, sheet, written_at) VALUES (?, ?, ?, ?)",
                        gtin.value(),
                        sheet.name(),
                        sheet.json().toString(),
                        now)
                .execute(session);
    }

    List<ProductDraftService.DraftName> names() {
        return Sql.of("SELECT gtin, name, written_at FROM product_draft ORDER BY written_at DESC")
                .list(
                        session,
                        row -> new ProductDraftService.DraftName(
                                row.getString("gtin"), row.getString("name"), row.getLong("written_at")));
    }

    Optional<ProductData> sheetOf(String gtin) {
        return Sql.of("SELECT sheet FROM product_draft WHERE gtin = ?", Sql.ascii(gtin))
                .first(
                        session,
                        row -> ProductData.parse(
                                CanonicalJson.parse(row.getString("sheet").getBytes(StandardCharsets.UTF_8))));
    }

    /** The published values stand in for those that the draft lacks. */
    ProductDraftService.StaffFields staffFields(String gtin, ProductDraftService.StaffFields published) {
        return Sql.of(
                        "SELECT COALESCE(sku, ?) AS sku, COALESCE(unit, ?) AS unit FROM product_draft WHERE gtin = ?",
                        published.sku(),
                        published.unit(),
                        Sql.ascii(gtin))
                .first(session, ProductDraftService.StaffFields.class)
                .orElse(published);
    }

    void setStaffFields(String gtin, ProductDraftService.StaffFields fields) {
        Sql.of(
                        "UPDATE product_draft SET sku = ?, unit = ? WHERE gtin = ?",
                        fields.sku(),
                        fields.unit(),
                        Sql.ascii(gtin))
                .execute(session);
    }

    void delete(String gtin) {
        Sql.of("DELETE FROM product_draft WHERE gtin = ?", Sql.ascii(gtin)).execute(session);
    }
}
