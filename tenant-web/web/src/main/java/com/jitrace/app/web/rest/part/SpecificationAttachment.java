package com.jitrace.app.web.rest.part;

import com.jitrace.app.supply.specification.SpecificationDocument;
import com.jitrace.app.web.rest.RequestValidation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "PartAttachment", description = "A document or drawing of a specification")
public record SpecificationAttachment(
        @Schema(enumeration = {"DOCUMENT", "DRAWING"}) String kind,
        @Schema(description = "Up to 120 characters") String title,
        @Schema(description = "Of a file from /partfiles") String sha256) {
    static SpecificationAttachment of(SpecificationDocument document) {
        return new SpecificationAttachment(document.kind().name(), document.title(), document.sha256());
    }

    SpecificationDocument document() {
        return new SpecificationDocument(
                SpecificationDocument.Kind.named(kind)
                        .orElseThrow(() -> RequestValidation.refuse("KIND", "\"kind\" is DOCUMENT or DRAWING.")),
                title,
                sha256);
    }
}
