package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.CanonicalJson;

/**
 * The codes to export: items first…last (both included) of a batch.
 *
 * @param ref the batch
 * @param secret whether the list has the hidden codes, with which an owner claims an item; a printer of labels does not need them
 */
record CodeExport(BatchRef ref, Format format, int first, int last, boolean secret) {
    /** Kind of the approval request and of the job. */
    static final String KIND = "codes.export";

    public enum Format {
        /** One line per item, without a limit. */
        CSV(".csv", "text/csv; charset=utf-8"),
        /** A ZIP of labels to print. */
        SVG("-svg.zip", "application/zip"),
        /** Sheets of labels. */
        PDF(".pdf", "application/pdf"),
        /** Commands for a label printer, without a limit. */
        ZPL(".zpl", "text/plain; charset=us-ascii");

        final String ending;
        final String mediaType;

        Format(String ending, String mediaType) {
            this.ending = ending;
            this.mediaType = mediaType;
        }

        boolean isDrawn() {
            return this == SVG || this == PDF;
        }
    }

    /** Most labels in one ZIP or PDF. */
    static final int LABELS_PER_ZIP_MAX = 10_000;

    int count() {
        return new IndexSpan(first, last).count();
    }

    /** @param batchCount codes in the batch; the administrator who decides sees it beside the number of requested codes */
    CanonicalJson json(int batchCount) {
        return CanonicalJson.EMPTY
                .with("batch", ref.value())
                .with("first", first)
                .with("format", format.name())
                .with("last", last)
                .with("number", count())
                .with("of", batchCount)
                .with("secret", secret ? 1 : 0);
    }

    /** Also reads the parameters of old jobs, which lack the field {@code secret}. */
    static CodeExport read(CanonicalJson json) {
        Format format = Format.valueOf(json.text("format"));
        return new CodeExport(
                new BatchRef(json.text("batch")),
                format,
                Math.toIntExact(json.whole("first")),
                Math.toIntExact(json.whole("last")),
                json.get("secret").isPresent() ? json.whole("secret") == 1 : format == Format.CSV);
    }

    String fileName() {
        String range = "codes-" + ref + "-" + first + "-" + last;
        return range + format.ending;
    }
}
