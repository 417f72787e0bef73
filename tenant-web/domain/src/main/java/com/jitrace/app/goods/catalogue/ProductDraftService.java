package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Sheets of the signed-in brand that are not published, one for a GTIN. Nothing of a draft is on the chain, so it can be thrown away. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ProductDraftService {
    /** A draft in a list. */
    public record DraftName(String gtin, String name, long writtenAt) {}

    private final Databases databases;
    private final CurrentUser user;
    private final ProductDraftRepository productDraftRepository;

    @Inject
    ProductDraftService(Databases databases, CurrentUser user, ProductDraftRepository productDraftRepository) {
        this.databases = databases;
        this.user = user;
        this.productDraftRepository = productDraftRepository;
    }

    /** Newest first. */
    public List<DraftName> all() {
        return databases.inTransaction(user.required().organisation(), productDraftRepository::names);
    }

    public Optional<ProductData> find(String gtin) {
        return databases.inTransaction(user.required().organisation(), () -> productDraftRepository.sheetOf(gtin));
    }

    /** What only staff read. It is kept beside the sheet, which becomes public. */
    public record StaffFields(String sku, String unit) {}

    /** A field that the draft does not have is as in {@code published}. */
    public StaffFields staffFields(String gtin, StaffFields published) {

        return databases.readOnly(
                user.required().organisation(), () -> productDraftRepository.staffFields(gtin, published));
    }

    public void setStaffFields(String gtin, StaffFields fields) {
        databases.inTransaction(user.required().organisation(), () -> {
            productDraftRepository.setStaffFields(gtin, fields);
            return true;
        });
    }

    public void discard(String gtin) {
        databases.inTransaction(user.required().organisation(), () -> {
            productDraftRepository.delete(gtin);
            return true;
        });
    }
}
