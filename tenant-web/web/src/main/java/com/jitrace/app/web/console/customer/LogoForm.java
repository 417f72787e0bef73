package com.jitrace.app.web.console.customer;

import com.jitrace.app.goods.catalogue.PresentingBrand;
import com.jitrace.app.goods.media.Pictures;
import com.jitrace.app.web.console.input.SentFile;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Uploads and removes a brand's logo. */
@Named
@RequestScoped
public class LogoForm {
    private @Nullable SentFile file;
    private final Pictures pictures;
    private final PresentingBrand presenting;
    private final Shell shell;

    @Inject
    LogoForm(Pictures pictures, PresentingBrand presenting, Shell shell) {
        this.pictures = pictures;
        this.presenting = presenting;
        this.shell = shell;
    }

    /** Its hash, or "". */
    public String picture() {
        return presenting.look().logo();
    }

    public @Nullable String upload() throws IOException {
        if (file == null || file.getSize() == 0) {
            return shell.refuseAt("file", shell.say("product.no-picture"));
        }
        try (InputStream in = file.getInputStream()) {
            return switch (pictures.take(in.readNBytes(Pictures.UPLOAD_BYTES_MAX + 1))) {
                case Pictures.Taken taken -> keep(taken.hash(), "logo.saved");
                case Pictures.NotTaken unreadable ->
                    shell.refuseAt("file", shell.say("product.not-a-picture", Pictures.UPLOAD_BYTES_MAX >> 20));
                case Pictures.NoSpace full ->
                    shell.refuseAt("file", shell.say("product.no-space-for-pictures", Pictures.SPACE_BYTES_MAX >> 20));
            };
        }
    }

    public @Nullable String remove() {
        return keep("", "logo.removed");
    }

    private @Nullable String keep(String hash, String message) {
        return presenting.keepLogo(hash)
                ? shell.go("domain", message)
                : shell.refuse(shell.say("product.unknown-picture"));
    }

    public @Nullable SentFile getFile() {
        return file;
    }

    public void setFile(@Nullable SentFile file) {
        this.file = file;
    }
}
