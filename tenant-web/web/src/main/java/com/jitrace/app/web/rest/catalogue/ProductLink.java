package com.jitrace.app.web.rest.catalogue;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

public record ProductLink(
        @Schema(description = "A GS1 link type") String type, String language, String title, String address) {}
