package com.jitrace.app.web.console.quality;

import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.quality.QualityNoticeFile;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.web.console.input.UploadedFormFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A document or picture in a form. Once stored it stays in hidden fields, so that a refused form does not lose it. */
public final class NoticeFileForm {
    private @Nullable UploadedFormFile file;
    private String hash = "";
    private String name = "";

    /** Stores a file that was chosen; returns why it was not taken. */
    Optional<LocalisableMessage> store(PartFileService partFileService) throws IOException {
        if (file == null) {
            return Optional.empty();
        }
        try (InputStream in = file.getInputStream()) {
            return switch (partFileService.take(in)) {
                case MediaUploadService.Taken taken -> {
                    hash = taken.hash();
                    name = file.getName();
                    yield Optional.empty();
                }
                case MediaUploadService.NotTaken why ->
                    Optional.of(LocalisableMessage.of(why.reason(), why.megabytesMax()));
            };
        }
    }

    Optional<QualityNoticeFile.Upload> stored() {
        return hash.isEmpty() ? Optional.empty() : Optional.of(new QualityNoticeFile.Upload(hash, name));
    }

    public @Nullable UploadedFormFile getFile() {
        return file;
    }

    public void setFile(@Nullable UploadedFormFile file) {
        this.file = file;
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
}
