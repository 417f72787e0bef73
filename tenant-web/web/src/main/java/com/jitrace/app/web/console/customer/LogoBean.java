package com.jitrace.app.web.console.customer;

import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.web.console.input.UploadedFormFile;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Uploads and removes a brand's logo. */
@Named
@RequestScoped
public class LogoBean {
    private @Nullable UploadedFormFile file;
    private final PictureService pictureService;
    private final BrandPresentationService brandPresentationService;
    private final ConsolePageContext consolePageContext;

    @Inject
    LogoBean(
            PictureService pictureService,
            BrandPresentationService brandPresentationService,
            ConsolePageContext consolePageContext) {
        this.pictureService = pictureService;
        this.brandPresentationService = brandPresentationService;
        this.consolePageContext = consolePageContext;
    }

    /** Its hash, or "". */
    public String picture() {
        return brandPresentationService.look().logo();
    }

    public @Nullable String upload() throws IOException {
        if (file == null || file.getSize() == 0) {
            return consolePageContext.refuseAt("file", consolePageContext.say("product.no-picture"));
        }
        try (InputStream in = file.getInputStream()) {
            return switch (pictureService.take(in.readNBytes(PictureService.UPLOAD_BYTES_MAX + 1))) {
                case PictureService.Taken taken -> keep(taken.hash(), "logo.saved");
                case PictureService.NotTaken unreadable ->
                    consolePageContext.refuseAt(
                            "file",
                            consolePageContext.say("product.not-a-picture", PictureService.UPLOAD_BYTES_MAX >> 20));
                case PictureService.NoSpace full ->
                    consolePageContext.refuseAt(
                            "file",
                            consolePageContext.say(
                                    "product.no-space-for-pictures", PictureService.SPACE_BYTES_MAX >> 20));
            };
        }
    }

    public @Nullable String remove() {
        return keep("", "logo.removed");
    }

    private @Nullable String keep(String hash, String message) {
        return brandPresentationService.keepLogo(hash)
                ? consolePageContext.go("domain", message)
                : consolePageContext.refuse(consolePageContext.say("product.unknown-picture"));
    }

    public @Nullable UploadedFormFile getFile() {
        return file;
    }

    public void setFile(@Nullable UploadedFormFile file) {
        this.file = file;
    }
}
