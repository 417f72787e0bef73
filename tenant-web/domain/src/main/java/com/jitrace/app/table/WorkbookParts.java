package com.jitrace.app.table;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The XML files in a workbook. Each one is parsed while it is unpacked, because a file of some kilobytes can unpack to gigabytes.
 *
 * @param workbook a ZIP file
 */
public record WorkbookParts(byte[] workbook) {
    /** Most bytes that are unpacked to read one part, with those before it. */
    public static final int UNPACKED_BYTES_MAX = 64 * 1024 * 1024;

    interface Reader<T> {
        T read(XMLStreamReader xml) throws XMLStreamException, UnreadableTable;
    }

    /** Reads a part; empty when there is none with this name. */
    <T> Optional<T> read(String name, Reader<T> reader) throws IOException, XMLStreamException, UnreadableTable {
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(workbook));
                Limited unpacked = new Limited(zip)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().equals(name)) {
                    return Optional.of(reader.read(xml(unpacked)));
                }
                unpacked.transferTo(OutputStream.nullOutputStream());
            }
        }
        return Optional.empty();
    }

    private static XMLStreamReader xml(InputStream in) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        return factory.createXMLStreamReader(in);
    }

    private static final class Limited extends FilterInputStream {
        private int left = UNPACKED_BYTES_MAX;

        Limited(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int one = super.read();
            count(one < 0 ? 0 : 1);
            return one;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            int read = super.read(into, from, length);
            count(Math.max(0, read));
            return read;
        }

        private void count(int read) throws IOException {
            left -= read;
            if (left < 0) {
                throw new IOException("the workbook unpacks to more than " + UNPACKED_BYTES_MAX + " bytes");
            }
        }
    }
}
