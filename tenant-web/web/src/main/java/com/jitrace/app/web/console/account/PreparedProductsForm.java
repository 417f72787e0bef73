package com.jitrace.app.web.console.account;

import com.jitrace.app.goods.catalogue.ApplicantProductService;
import com.jitrace.app.goods.catalogue.ProductWords;
import com.jitrace.app.governance.FollowingApplication;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.form.ListMessages;
import com.jitrace.app.web.console.layout.Here;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The products that an applicant describes while it waits. */
@Named
@RequestScoped
public class PreparedProductsForm {
    private String gtin = "";
    private String name = "";
    private String description = "";
    private final FollowingApplication following;
    private final ListMessages messages;
    private final Here here;

    @Inject
    PreparedProductsForm(FollowingApplication following, ListMessages messages, Here here) {
        this.following = following;
        this.messages = messages;
        this.here = here;
    }

    public List<ProductWords> all() {
        return following.products(here.text("key"));
    }

    public int most() {
        return ApplicantProductService.PRODUCTS_MAX;
    }

    public @Nullable String keep() {
        return tell(following.prepare(here.text("key"), new ProductWords(gtin, name, description)));
    }

    public @Nullable String remove() {
        following.removeProduct(here.text("key"), here.text("row"));
        return tell(List.of());
    }

    private @Nullable String tell(List<FieldFault> faults) {
        return messages.tell("application?key=" + here.encoded(here.text("key")), "prepare.saved", faults);
    }

    public String getGtin() {
        return gtin;
    }

    public void setGtin(@Nullable String gtin) {
        this.gtin = gtin == null ? "" : gtin.strip();
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name.strip();
    }

    public String getDescription() {
        return description;
    }

    public void setDescription(@Nullable String description) {
        this.description = description == null ? "" : description.strip();
    }
}
