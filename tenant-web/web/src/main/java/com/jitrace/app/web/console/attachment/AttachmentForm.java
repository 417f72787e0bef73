package com.jitrace.app.web.console.attachment;

import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.supply.attachment.AttachmentRequest;
import com.jitrace.app.web.console.input.UploadedFormFile;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What is typed beside a file. */
public final class AttachmentForm {
    private String kind = "";
    private String codes = "";
    private String lot = "";
    private String gtin = "";
    private String heat = "";
    private String supplier = "";
    private String hash = "";
    private String name = "";
    private @Nullable UploadedFormFile file;

    void keep(String storedHash, String fileName) {
        hash = storedHash;
        name = fileName;
    }

    boolean namesOneSubject() {
        return Stream.of(codes, lot, heat).filter(text -> !text.isEmpty()).count() == 1;
    }

    AttachmentRequest request() {
        return new AttachmentRequest(
                0,
                kind,
                hash,
                name,
                codes.isEmpty() ? List.of() : GoodsSelection.Codes.of(codes).typed(),
                gtin,
                lot,
                heat,
                heat.isEmpty() ? "" : supplier);
    }

    public String getKind() {
        return kind;
    }

    public void setKind(@Nullable String kind) {
        this.kind = Objects.requireNonNullElse(kind, "").strip();
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = Objects.requireNonNullElse(codes, "").strip();
    }

    public String getLot() {
        return lot;
    }

    public void setLot(@Nullable String lot) {
        this.lot = Objects.requireNonNullElse(lot, "").strip();
    }

    public String getGtin() {
        return gtin;
    }

    public void setGtin(@Nullable String gtin) {
        this.gtin = Objects.requireNonNullElse(gtin, "").strip();
    }

    public String getHeat() {
        return heat;
    }

    public void setHeat(@Nullable String heat) {
        this.heat = Objects.requireNonNullElse(heat, "").strip();
    }

    public String getSupplier() {
        return supplier;
    }

    public void setSupplier(@Nullable String supplier) {
        this.supplier = Objects.requireNonNullElse(supplier, "").strip();
    }

    public String getHash() {
        return hash;
    }

    public void setHash(@Nullable String hash) {
        this.hash = Objects.requireNonNullElse(hash, "");
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = Objects.requireNonNullElse(name, "");
    }

    public @Nullable UploadedFormFile getFile() {
        return file;
    }

    public void setFile(@Nullable UploadedFormFile file) {
        this.file = file;
    }
}
