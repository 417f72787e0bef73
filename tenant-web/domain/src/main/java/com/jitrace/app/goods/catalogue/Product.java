package com.jitrace.app.goods.catalogue;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.key.DerivedKeys;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.ChineseMeasureWord;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.hibernate.annotations.NaturalId;

/** A product (trade item) of a brand with the newest version of its data. */
@Entity
@Table(name = "product")
public class Product {
    public static final int SKU_CHARACTERS_MAX = 100;
    private static final String SALT = "salt";

    @Id
    private String id;

    @NaturalId
    private String gtin;

    private String name;
    private String sheet;
    private String sheetHash;
    private long createdAt;
    private long describedAt;
    private boolean withdrawn;
    private String sku = "";
    private String unit = "";

    // only the saving of a bill of material updates this column; otherwise a product that is saved at the same moment
    // could overwrite it
    @Column(insertable = false, updatable = false)
    private boolean showsParts;

    @Column(insertable = false, updatable = false)
    private boolean recordsUnsealing;

    @SuppressWarnings("NullAway.Init")
    protected Product() {}

    Product(ProductId id, String gtin, long createdAt) {
        this.id = id.value();
        this.gtin = gtin;
        this.createdAt = createdAt;
        this.name = "";
        this.sheet = "";
        this.sheetHash = "";
    }

    /** A withdrawn product is back with it. */
    void describe(ProductData newSheet, DerivedKeys keys, long now) {
        CanonicalJson published = keys.salted(newSheet.published().json());
        describedAt = now;
        withdrawn = false;
        name = newSheet.name();
        sheet = newSheet.json().with(SALT, published.text(SALT)).toString();
        sheetHash = Hash.over(published.canonical()).hex();
    }

    void withdraw() {
        withdrawn = true;
    }

    /** Whether the brand has taken it out of its catalogue; its items can still be checked. */
    public boolean isWithdrawn() {
        return withdrawn;
    }

    /** When its newest version was written, milliseconds since 1970. */
    long describedAt() {
        return describedAt;
    }

    /** 32 hex digits. */
    public ProductId id() {
        return new ProductId(id);
    }

    /** GTIN of 14 digits. */
    public String gtin() {
        return gtin;
    }

    /** The brand's own number for it, or "". Consumers do not see it. */
    public String sku() {
        return sku;
    }

    void setSku(String sku) {
        this.sku = sku;
    }

    /** The Chinese word in which staff read numbers of its items, like 瓶; or "". */
    public String unit() {
        return unit;
    }

    void setUnit(String unit) {
        this.unit = unit;
    }

    /** Why this cannot be a product's unit. */
    public static Optional<FieldFault> unitFault(String unit) {
        return ChineseMeasureWord.isValid(unit)
                ? Optional.empty()
                : Optional.of(FieldFault.of("unit", "product.unit-bad", ChineseMeasureWord.CHARACTERS_MAX));
    }

    public String name() {
        return name;
    }

    public ProductData sheet() {
        return ProductData.parse(stored());
    }

    private CanonicalJson stored() {
        return CanonicalJson.parse(sheet.getBytes(StandardCharsets.UTF_8));
    }

    /** The canonical JSON of the public sheet: the bytes whose hash is on the chain. */
    public String sheetText() {
        return publicSheet().toString();
    }

    /** A sheet of an earlier release has no salt. */
    CanonicalJson publicSheet() {
        CanonicalJson stored = stored();
        ProductData data = ProductData.parse(stored);
        if (data.privateValues().isEmpty()) {
            return stored;
        }
        CanonicalJson published = data.published().json();
        return stored.optionalText(SALT).map(salt -> published.with(SALT, salt)).orElse(published);
    }

    /** SHA-256 of that JSON as on the chain, 64 hex digits. */
    public String sheetHash() {
        return sheetHash;
    }

    public long createdAt() {
        return createdAt;
    }

    /** Whether the first use of an item's hidden code records it as opened. */
    public boolean recordsUnsealing() {
        return recordsUnsealing;
    }

    /** Whether the page of its items shows parts from its newest bill of material. */
    public boolean showsParts() {
        return showsParts;
    }
}
