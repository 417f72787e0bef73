package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductMediaLink;
import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.text.ByteSizeFormat;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** A row for a document or video in the product form. */
public class ProductMediaFormRow implements Serializable {
    private static final long serialVersionUID = 1L;
    private final String hash;
    private final MediaKind kind;
    private final long bytes;
    private String title;
    private String language;

    private ProductMediaFormRow(String hash, MediaKind kind, long bytes, String title, String language) {
        this.hash = hash;
        this.kind = kind;
        this.bytes = bytes;
        this.title = title;
        this.language = language;
    }

    static ProductMediaFormRow of(ProductMediaLink media) {
        return new ProductMediaFormRow(media.sha256(), media.kind(), media.bytes(), media.title(), media.language());
    }

    static ProductMediaFormRow of(MediaUploadService.Taken taken, String title, String language) {
        return new ProductMediaFormRow(taken.hash(), taken.kind(), taken.bytes(), title, language);
    }

    ProductForm.Media draft() {
        return new ProductForm.Media(hash, title, language);
    }

    public String getHash() {
        return hash;
    }

    /** Kind and size: "PDF, 120 kB". */
    public String getWhat() {
        return kind.label() + ", " + ByteSizeFormat.ofBytes(bytes);
    }

    public String getTitle() {
        return title;
    }

    public void setTitle(@Nullable String title) {
        this.title = title == null ? "" : title;
    }

    public String getLanguage() {
        return language;
    }

    public void setLanguage(@Nullable String language) {
        this.language = language == null ? "" : language;
    }
}
