package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductForm;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** A row for a vendor in the form. */
public final class ProductVendorFormRow implements Serializable {
    private static final long serialVersionUID = 1L;
    private String name = "";
    private String region = "";
    private String city = "";
    private String link = "";

    static ProductVendorFormRow of(ProductData.Vendor vendor) {
        ProductVendorFormRow row = new ProductVendorFormRow();
        row.name = vendor.name();
        row.region = vendor.region();
        row.city = vendor.city();
        row.link = vendor.link();
        return row;
    }

    ProductForm.Vendor draft() {
        // two letters are a country, also where a region is abbreviated like that
        String place = region.strip().matches("[A-Za-z]{2}")
                ? region
                : Regions.read(region).orElse(region);
        return new ProductForm.Vendor(name, place, city, link);
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name;
    }

    public String getRegion() {
        return region;
    }

    public void setRegion(@Nullable String region) {
        this.region = region == null ? "" : region;
    }

    public String getCity() {
        return city;
    }

    public void setCity(@Nullable String city) {
        this.city = city == null ? "" : city;
    }

    public String getLink() {
        return link;
    }

    public void setLink(@Nullable String link) {
        this.link = link == null ? "" : link;
    }
}
