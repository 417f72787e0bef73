package com.jitrace.spi.packfile;

/**
 * A kind of file that belongs to items, a lot or a heat, such as a certificate.
 *
 * @param closed it takes no new files; stored ones still count
 */
public record FileKind(String id, LocalizedText label, boolean closed) {
    public FileKind asClosed() {
        return new FileKind(id, label, true);
    }
}
