package com.jitrace.app.supply.attachment;

import java.util.List;

/**
 * A file and what it belongs to, as typed or as a row of a sheet. Codes count before a heat, and a heat before a lot. What is not given is "".
 *
 * @param line in the sheet; 0 for a form
 * @param kind its id or label; may be left out if the brand has only one
 * @param file the SHA-256 of a file that the organisation has uploaded
 * @param gtin of the lot's product, if several have a lot with this label
 * @param supplier the party or name of the heat's maker, if the brand attaches the file
 */
public record AttachmentRequest(
        int line,
        String kind,
        String file,
        String name,
        List<String> codes,
        String gtin,
        String lot,
        String heat,
        String supplier) {
    public static final int CODES_MAX = 1_000;
}
