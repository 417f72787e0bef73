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

    /** The SKU is the brand's own, so it is kept beside the sheet, which becomes public. */
    public Optional<String> sku(String gtin) {
        return databases
                .read(
                        user.required().organisation(),
                        Sql.of("SELECT sku FROM product_draft WHERE gtin = ? AND sku IS NOT NULL", Sql.ascii(gtin))
                                ::texts)
                .stream()
                .findFirst();
    }

    public void setSku(String gtin, String sku) {
        databases.of(user.required().organisation(), session -> {
            Sql.of("UPDATE product_draft SET sku = ? WHERE gtin = ?", sku, Sql.ascii(gtin))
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
