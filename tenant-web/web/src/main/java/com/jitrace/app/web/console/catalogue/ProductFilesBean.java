package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductMediaLink;
import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.web.console.input.UploadedFormFile;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.manufacturer.PartFilesBean;
import jakarta.faces.view.ViewScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Uploads documents and videos in the product form; they become part of the product data when the form is saved. */
@Named
@ViewScoped
public class ProductFilesBean implements Serializable {
    private static final long serialVersionUID = 1L;

    @Inject
    private MediaUploadService mediaUploadService;

    @Inject
    private ConsolePageContext consolePageContext;

    @Inject
    private PartFilesBean part;

    private final List<ProductMediaFormRow> rows = new ArrayList<>();
    private String title = "";
    private boolean published;
    private String language = "en";
    private transient @Nullable UploadedFormFile file;

    void show(List<ProductMediaLink> media) {
        media.forEach(one -> rows.add(ProductMediaFormRow.of(one)));
    }

    List<ProductForm.Media> drafts() {
        return rows.stream().map(ProductMediaFormRow::draft).toList();
    }

    /** Uploads the chosen file. */
    public void add() {
        if (isNothingChosen()) {
            consolePageContext.refuse(consolePageContext.say("product.no-file"));
        } else {
            finish();
        }
    }

    private boolean isNothingChosen() {
        return file == null || file.getSize() == 0;
    }

    /** Uploads the chosen file, if there is one; false when it was refused or a file has no title, and the page then shows the reason. */
    boolean finish() {
        if (!upload()) {
            return false;
        }
        boolean hasTitles = rows.stream().noneMatch(row -> row.getTitle().isBlank());
        if (!hasTitles) {
            consolePageContext.refuse(consolePageContext.say("product.no-file-title"));
        }
        return hasTitles;
    }

    /** A file without a title is kept too, because the browser does not send it again. */
    private boolean upload() {
        UploadedFormFile chosen = file;
        if (chosen == null || isNothingChosen()) {
            return true;
        }
        if (part.isShown() && !published) {
            consolePageContext.refuse(consolePageContext.say("part.publish-first"));
            return false;
        }
        published = false;
        String wrong = rows.size() >= ProductData.MEDIA_MAX
                ? consolePageContext.say("product.too-many-files", ProductData.MEDIA_MAX)
                : added(take(chosen));
        if (!wrong.isEmpty()) {
            consolePageContext.refuse(wrong);
        }
        return wrong.isEmpty();
    }

    /** The fault, or "". */
    private String added(MediaUploadService.Taking outcome) {
        if (outcome instanceof MediaUploadService.NotTaken why) {
            return consolePageContext.say(why.reason(), why.megabytesMax());
        }
        MediaUploadService.Taken taken = (MediaUploadService.Taken) outcome;
        if (rows.stream().anyMatch(row -> row.getHash().equals(taken.hash()))) {
            return consolePageContext.say("product.file-twice");
        }
        rows.add(ProductMediaFormRow.of(taken, title.strip(), language.strip()));
        title = "";
        return "";
    }

    private MediaUploadService.Taking take(UploadedFormFile chosen) {
        try (InputStream in = chosen.getInputStream()) {
            return mediaUploadService.take(in);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("an upload cannot be read", e);
        }
    }

    public void remove(String hash) {
        rows.removeIf(row -> row.getHash().equals(hash));
    }

    public List<ProductMediaFormRow> getRows() {
        return rows;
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

    public @Nullable UploadedFormFile getFile() {
        return file;
    }

    public void setFile(@Nullable UploadedFormFile file) {
        this.file = file;
    }

    public boolean isPublished() {
        return published;
    }

    public void setPublished(boolean published) {
        this.published = published;
    }
}
