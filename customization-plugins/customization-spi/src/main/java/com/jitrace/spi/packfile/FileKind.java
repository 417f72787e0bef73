package com.jitrace.spi.packfile;

/**
 * A kind of file that belongs to items, a lot or a heat, such as a certificate.
 *
 * @param closed it takes no new files; stored ones still count
 * @param certificate the certificate in a part's record counts as a file of this kind
 * @param bySuppliers suppliers may attach it; they always may attach a certificate
 */
public record FileKind(String id, LocalizedText label, boolean closed, boolean certificate, boolean bySuppliers) {
    public FileKind(String id, LocalizedText label, boolean closed) {
        this(id, label, closed, false, false);
    }

    public FileKind asClosed() {
        return new FileKind(id, label, true, certificate, bySuppliers);
    }
}
