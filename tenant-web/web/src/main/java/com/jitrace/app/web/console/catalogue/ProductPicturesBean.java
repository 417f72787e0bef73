package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.web.console.input.UploadedFormFile;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.faces.view.ViewScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Uploads pictures in the product form; they become part of the product data when the form is saved. */
@Named
@ViewScoped
public class ProductPicturesBean implements Serializable {
    private static final long serialVersionUID = 1L;

    @Inject
    private PictureService pictureService;

    @Inject
    private ConsolePageContext consolePageContext;

    private final List<String> hashes = new ArrayList<>();
    private transient @Nullable UploadedFormFile file;

    void show(List<String> pictures) {
        hashes.addAll(pictures);
    }

    /** Uploads the chosen picture. */
    public void add() {
        if (isNothingChosen()) {
            consolePageContext.refuse(consolePageContext.say("product.no-picture"));
        } else {
            finish();
        }
    }

    private boolean isNothingChosen() {
        return file == null || file.getSize() == 0;
    }

    /** Uploads the chosen picture, if there is one; false when it was refused, and the page then shows the reason. */
    public boolean finish() {
        UploadedFormFile chosen = file;
        if (chosen == null || isNothingChosen()) {
            return true;
        }
        if (hashes.size() >= ProductData.PICTURES_MAX) {
            consolePageContext.refuse(consolePageContext.say("product.too-many-pictures", ProductData.PICTURES_MAX));
            return false;
        }
        switch (pictureService.take(bytes(chosen))) {
            case PictureService.NotTaken unreadable ->
                consolePageContext.refuse(
                        consolePageContext.say("product.not-a-picture", PictureService.UPLOAD_BYTES_MAX >> 20));
            case PictureService.NoSpace full ->
                consolePageContext.refuse(
                        consolePageContext.say("product.no-space-for-pictures", PictureService.SPACE_BYTES_MAX >> 20));
            case PictureService.Taken taken -> {
                if (!hashes.contains(taken.hash())) {
                    hashes.add(taken.hash());
                }
                return true;
            }
        }
        return false;
    }

    private static byte[] bytes(UploadedFormFile part) {
        try (InputStream in = part.getInputStream()) {
            return in.readNBytes(PictureService.UPLOAD_BYTES_MAX + 1);
        } catch (IOException unreadable) {
            return new byte[0];
        }
    }

    public void remove(String hash) {
        hashes.remove(hash);
    }

    public List<String> getHashes() {
        return hashes;
    }

    public @Nullable UploadedFormFile getFile() {
        return file;
    }

    public void setFile(@Nullable UploadedFormFile file) {
        this.file = file;
    }
}
