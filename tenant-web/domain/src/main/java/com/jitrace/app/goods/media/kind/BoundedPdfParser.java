package com.jitrace.app.goods.media.kind;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSDocument;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSNumber;
import org.apache.pdfbox.cos.COSObject;
import org.apache.pdfbox.cos.COSObjectKey;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.filter.FilterFactory;
import org.apache.pdfbox.io.RandomAccessRead;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdfparser.PDFObjectStreamParser;
import org.apache.pdfbox.pdfparser.PDFParser;
import org.jspecify.annotations.Nullable;

/** PDFBox's parser, which checks a {@link PdfReadBudget} wherever it reads or unpacks bytes. Pages' contents and pictures are not unpacked. */
final class BoundedPdfParser extends PDFParser {
    /** The decoders of pictures take as much memory as their input asks for, and no program packs objects with them. */
    private static final Set<COSName> FILTERS_OF_OBJECTS = Set.of(
            COSName.FLATE_DECODE,
            COSName.LZW_DECODE,
            COSName.ASCII85_DECODE,
            COSName.ASCII_HEX_DECODE,
            COSName.RUN_LENGTH_DECODE);

    /** A predictor allocates the product of its parameters at once. A row of a cross-reference stream has a few bytes. */
    private static final int FILTER_PARAMETER_MAX = 256;

    private static final int BYTES_BETWEEN_CHECKS = 1_024;

    private final PdfReadBudget budget;

    /** A document that opens without a password is decrypted. */
    BoundedPdfParser(byte[] file, PdfReadBudget budget) throws IOException {
        super(new BoundedBytes(file, budget));
        this.budget = budget;
        document.close();
        document = new BoundedDocument();
    }

    /** After {@link #parse()}: whether any object matches, used or not. The objects are read one by one and not kept. */
    boolean hasObject(Predicate<COSBase> wanted) throws IOException {
        Map<COSObjectKey, Long> places = document.getXrefTable();
        // a negative place is the number of the object stream that has the object
        long[] streams = places.values().stream()
                .mapToLong(place -> -place)
                .filter(number -> number > 0)
                .distinct()
                .toArray();
        for (long number : streams) {
            if (budget.runAndRelease(() -> objectsOfStream(number).stream().anyMatch(wanted))) {
                return true;
            }
        }
        for (COSObjectKey key : places.keySet().stream()
                .filter(one -> places.getOrDefault(one, 0L) > 0)
                .toList()) {
            if (budget.runAndRelease(() -> wanted.test(objectOfFile(key)))) {
                return true;
            }
        }
        return wanted.test(document.getTrailer());
    }

    private @Nullable COSBase objectOfFile(COSObjectKey key) throws IOException {
        long before = budget.temporaryBytes();
        COSBase object = parseObjectDynamically(key, true);
        if (document.isEncrypted()) { // PDFBox remembers each text that it has decrypted
            budget.keepSince(before);
        }
        return object;
    }

    private List<COSBase> objectsOfStream(long number) throws IOException {
        if (!(objectOfFile(new COSObjectKey(number, 0)) instanceof COSStream stream)) {
            throw new IOException("object " + number + " is no object stream");
        }
        PDFObjectStreamParser objects = new PDFObjectStreamParser(stream, document) {
            /** PDFBox would index all keys of the document again for each stream. */
            @Override
            protected COSObjectKey getObjectKey(long objectNumber, int generation) {
                return new COSObjectKey(objectNumber, generation);
            }
        };
        return objects.parseAllObjects().values().stream().toList();
    }

    @Override
    public @Nullable COSBase dereferenceCOSObject(COSObject reference) throws IOException {
        long before = budget.temporaryBytes();
        try {
            return super.dereferenceCOSObject(reference);
        } finally {
            budget.keepSince(before);
        }
    }

    private final class BoundedDocument extends COSDocument {
        BoundedDocument() {
            super(BoundedPdfParser.this);
        }

        @Override
        public COSObject getObjectFromPool(COSObjectKey key) {
            long before = budget.temporaryBytes();
            COSObject reference = super.getObjectFromPool(key);
            budget.keepSince(before);
            return reference;
        }

        @Override
        public COSStream createCOSStream(COSDictionary dictionary, long start, long length) throws IOException {
            COSStream stream = new COSStream(null, createRandomAccessReadView(start, length)) {
                @Override
                public RandomAccessRead createView() throws IOException {
                    return new BoundedBytes(unpack(this), budget);
                }
            };
            dictionary.forEach(stream::setItem);
            stream.setKey(dictionary.getKey());
            return stream;
        }
    }

    private byte[] unpack(COSStream stream) throws IOException {
        Stream.of(COSName.DECODE_PARMS, COSName.DP)
                .flatMap(key -> elements(stream.getDictionaryObject(key)).stream())
                .forEach(BoundedPdfParser::requireSmall);
        byte[] bytes;
        try (InputStream raw = stream.createRawInputStream()) {
            bytes = raw.readAllBytes();
        }
        List<COSBase> filters = elements(stream.getFilters());
        for (int index = 0; index < filters.size(); index++) {
            if (!(filters.get(index) instanceof COSName filter) || !FILTERS_OF_OBJECTS.contains(filter)) {
                throw new IOException("objects are packed by " + filters.get(index));
            }
            BoundedOutput unpacked = new BoundedOutput();
            FilterFactory.INSTANCE.getFilter(filter).decode(new ByteArrayInputStream(bytes), unpacked, stream, index);
            bytes = unpacked.toByteArray();
        }
        return bytes;
    }

    private static void requireSmall(COSBase parameters) {
        if (parameters instanceof COSDictionary values
                && values.keySet().stream()
                        .anyMatch(key -> values.getDictionaryObject(key) instanceof COSNumber number
                                && Math.abs(number.floatValue()) > FILTER_PARAMETER_MAX)) {
            throw new PdfReadBudget.ExceededException("a parameter of a filter above " + FILTER_PARAMETER_MAX);
        }
    }

    /** A stream names one filter, or an array of them. */
    private static List<COSBase> elements(@Nullable COSBase value) {
        return value instanceof COSArray array
                ? IntStream.range(0, array.size()).mapToObj(array::getObject).toList()
                : Stream.ofNullable(value).toList();
    }

    /** Its buffer grows by doubling. */
    private final class BoundedOutput extends ByteArrayOutputStream {
        @Override
        public synchronized void write(int one) {
            if (count % BYTES_BETWEEN_CHECKS == 0) {
                budget.checkRoomFor(2L * buf.length);
            }
            super.write(one);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            budget.checkRoomFor(2L * buf.length);
            super.write(bytes, offset, length);
        }
    }

    private static final class BoundedBytes extends RandomAccessReadBuffer {
        private final PdfReadBudget budget;
        private int reads;

        BoundedBytes(byte[] bytes, PdfReadBudget budget) {
            super(bytes);
            this.budget = budget;
        }

        @Override
        public int read() throws IOException {
            if (++reads % BYTES_BETWEEN_CHECKS == 0) {
                budget.check();
            }
            return super.read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            budget.check();
            return super.read(bytes, offset, length);
        }
    }
}
