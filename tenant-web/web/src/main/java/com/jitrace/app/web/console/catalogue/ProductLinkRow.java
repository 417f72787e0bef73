package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductWebLink;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** A row for an additional link in the product form. */
public class ProductLinkRow implements Serializable {
    private static final long serialVersionUID = 1L;
    private String type = ProductWebLink.TYPES.get(0);
    private String language = "en";
    private String title = "";
    private String address = "";

    static ProductLinkRow of(ProductWebLink link) {
        ProductLinkRow row = new ProductLinkRow();
        row.type = link.type();
        row.language = link.language();
        row.title = link.title();
        row.address = link.address();
        return row;
    }

    ProductForm.Link draft() {
        return new ProductForm.Link(type, language, title, address);
    }

    public String getType() {
        return type;
    }

    public void setType(@Nullable String type) {
        this.type = text(type);
    }

    public String getLanguage() {
        return language;
    }

    public void setLanguage(@Nullable String language) {
        this.language = text(language);
    }

    public String getTitle() {
        return title;
    }

    public void setTitle(@Nullable String title) {
        this.title = text(title);
    }

    public String getAddress() {
        return address;
    }

    public void setAddress(@Nullable String address) {
        this.address = text(address);
    }

    private static String text(@Nullable String typed) {
        return typed == null ? "" : typed;
    }
}
