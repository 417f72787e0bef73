package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Sheets of the signed-in brand that are not published, one for a GTIN. Nothing of a draft is on the chain, so it can be thrown away. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ProductDrafts {
    /** A draft in a list. */
    public record DraftName(String gtin, String name, long writtenAt) {}

    private final Databases databases;
    private final CurrentUser user;

    @Inject
    ProductDrafts(Databases databases, CurrentUser user) {
        this.databases = databases;
        this.user = user;
    }

    /** Newest first. */
    public List<DraftName> all() {
        return databases.of(
                user.required().organisation(),
                session -> Sql.of("SELECT gtin, name, written_at FROM product_draft ORDER BY written_at DESC")
                        .list(session, row -> new DraftName(row.getString(1), row.getString(2), row.getLong(3))));
    }

    public Optional<ProductData> find(String gtin) {
        return databases
                .of(
                        user.required().organisation(),
                        Sql.of("SELECT sheet FROM product_draft WHERE gtin = ?", Sql.ascii(gtin))::texts)
                .stream()
                .map(sheet -> ProductData.parse(CanonicalJson.parse(sheet.getBytes(StandardCharsets.UTF_8))))
                .findFirst();
    }

    /** What only staff read. It is kept beside the sheet, which becomes public. */
    public record StaffFields(String sku, String unit) {}

    /** A field that the draft does not have is as in {@code published}. */
    public StaffFields staffFields(String gtin, StaffFields published) {
        Sql query = Sql.of(
                "SELECT COALESCE(sku, ?) AS sku, COALESCE(unit, ?) AS unit FROM product_draft WHERE gtin = ?",
                published.sku(),
                published.unit(),
                Sql.ascii(gtin));
        return databases
                .read(user.required().organisation(), session -> query.list(session, StaffFields.class))
                .stream()
                .findFirst()
                .orElse(published);
    }

    public void setStaffFields(String gtin, StaffFields fields) {
        databases.of(user.required().organisation(), session -> {
            Sql.of(
                            "UPDATE product_draft SET sku = ?, unit = ? WHERE gtin = ?",
                            fields.sku(),
                            fields.unit(),
                            Sql.ascii(gtin))
                    .execute(session);
            return true;
        });
    }

    public void discard(String gtin) {
        databases.of(user.required().organisation(), session -> {
            Sql.of("DELETE FROM product_draft WHERE gtin = ?", Sql.ascii(gtin)).execute(session);
            return true;
        });
    }

    static void keep(Session session, Gtin gtin, ProductData sheet, long now) {
        Sql.of(
                        "REPLACE INTO product_draft (gtin, name, sheet, written_at) VALUES (?, ?, ?, ?)",
                        gtin.value(),
                        sheet.name(),
                        sheet.json().toString(),
                        now)
                .execute(session);
    }
}
