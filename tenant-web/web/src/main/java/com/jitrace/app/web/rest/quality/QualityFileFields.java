package com.jitrace.app.web.rest.quality;

import com.jitrace.app.supply.quality.QualityNoticeFile;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "A document or picture that was uploaded to /partfiles")
public record QualityFileFields(
        String sha256,
        @Schema(description = "What people see") String name) {
    static List<QualityFileFields> of(List<QualityNoticeFile> files) {
        return files.stream()
                .map(file -> new QualityFileFields(file.hash(), file.name()))
                .toList();
    }

    QualityNoticeFile.Upload upload() {
        return new QualityNoticeFile.Upload(sha256, name);
    }
}
