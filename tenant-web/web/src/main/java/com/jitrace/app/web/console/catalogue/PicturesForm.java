package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.media.Pictures;
import com.jitrace.app.web.console.input.SentFile;
import com.jitrace.app.web.console.layout.Shell;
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
public class PicturesForm implements Serializable {
    private static final long serialVersionUID = 1L;

    @Inject
    private Pictures store;

    @Inject
    private Shell shell;

    private final List<String> hashes = new ArrayList<>();
    private transient @Nullable SentFile file;

    void show(List<String> pictures) {
        hashes.addAll(pictures);
    }

    /** Uploads the chosen picture. */
    public void add() {
        if (isNothingChosen()) {
            shell.refuse(shell.say("product.no-picture"));
        } else {
            finish();
        }
    }

    private boolean isNothingChosen() {
        return file == null || file.getSize() == 0;
    }

    /** Uploads the chosen picture, if there is one; false when it was refused, and the page then shows the reason. */
    public boolean finish() {
        SentFile chosen = file;
        if (chosen == null || isNothingChosen()) {
            return true;
        }
        if (hashes.size() >= ProductData.PICTURES_MAX) {
            shell.refuse(shell.say("product.too-many-pictures", ProductData.PICTURES_MAX));
            return false;
        }
        switch (store.take(bytes(chosen))) {
            case Pictures.NotTaken unreadable ->
                shell.refuse(shell.say("product.not-a-picture", Pictures.UPLOAD_BYTES_MAX >> 20));
            case Pictures.NoSpace full ->
                shell.refuse(shell.say("product.no-space-for-pictures", Pictures.SPACE_BYTES_MAX >> 20));
            case Pictures.Taken taken -> {
                if (!hashes.contains(taken.hash())) {
                    hashes.add(taken.hash());
                }
                return true;
            }
        }
        return false;
    }

    private static byte[] bytes(SentFile part) {
        try (InputStream in = part.getInputStream()) {
            return in.readNBytes(Pictures.UPLOAD_BYTES_MAX + 1);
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

    public @Nullable SentFile getFile() {
        return file;
    }

    public void setFile(@Nullable SentFile file) {
        this.file = file;
    }
}
