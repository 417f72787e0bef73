package com.jitrace.app.pdf;

/**
 * A file attached to the PDF.
 *
 * @param type media type
 * @param words description for readers
 */
public record PdfAttachment(String name, String type, byte[] content, String words) {
    public PdfAttachment {
        if (!name.matches("[a-z0-9.-]{1,60}")) {
            throw new IllegalArgumentException("not a name for an attached file: " + name);
        }
        content = content.clone();
    }

    @Override
    public byte[] content() {
        return content.clone();
    }
}
