package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.table.TextEncoding;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Remembers an organisation's choice of columns and encoding for its next file of the same kind with the same header. */
@ApplicationScoped
class ColumnChoiceMemory {
    /** A table that has just been read, and what is decided about its columns. */
    record ChosenTable(ImportTable table, ColumnChoices choices) {}

    private static final int FIRST_LINE_BYTES_MAX = 4_096;

    private final UnitOfWork unitOfWork;
    private final ColumnChoiceRepository columnChoiceRepository;

    @Inject
    ColumnChoiceMemory(UnitOfWork unitOfWork, ColumnChoiceRepository columnChoiceRepository) {
        this.unitOfWork = unitOfWork;
        this.columnChoiceRepository = columnChoiceRepository;
    }

    /**
     * Adds the code page of an earlier file that began with the same line, unless the options name one. A line in ASCII, such as a template's
     * header, is the same in all code pages and so proves none.
     */
    ImportOptions withCharset(Importer importer, ImportOptions options, byte[] file) {
        return options.charset().isEmpty() && firstLine(file).chars().anyMatch(c -> c > Byte.MAX_VALUE)
                ? earlierCharset(importer, file)
                        .map(charset -> options.with(ImportOptions.CHARSET, charset))
                        .orElse(options)
                : options;
    }

    /** Reads a person's file whose encoding is unsure in the code page of an earlier one, or else in the person's usual one. It stays marked as unsure. */
    ImportTable inProposedCharset(Importer importer, ImportOptions options, byte[] file, ImportTable table)
            throws UnreadableTableException {
        Optional<String> proposed = TextEncoding.isUnsure(table)
                ? earlierCharset(importer, file)
                        .or(() -> Optional.of(options.text(ImportOptions.USUAL_CHARSET))
                                .filter(usual -> !usual.isEmpty() && TextEncoding.fits(file, Charset.forName(usual))))
                : Optional.empty();
        return proposed.isEmpty() || proposed.equals(TextEncoding.codePageOf(table))
                ? table
                : TextEncoding.markedUnsure(importer.read(file, options.with(ImportOptions.CHARSET, proposed.get())));
    }

    private Optional<String> earlierCharset(Importer importer, byte[] file) {
        return unitOfWork
                .readOnly(() -> columnChoiceRepository.findCharset(charsetKey(importer, file)))
                .filter(charset -> TextEncoding.fits(file, Charset.forName(charset)));
    }

    /** Call it once the file is accepted. */
    void rememberCharset(Importer importer, byte[] file, String charset) {
        unitOfWork.inTransaction(() -> {
            columnChoiceRepository.storeCharset(charsetKey(importer, file), charset, unitOfWork.now());
            return charset;
        });
    }

    private static String charsetKey(Importer importer, byte[] file) {
        String key = "charset\n" + importer.kind() + "\n" + firstLine(file);
        return Hash.over(key.getBytes(StandardCharsets.UTF_8)).hex();
    }

    /** Has one character for each byte, because the header's words depend on the encoding. */
    private static String firstLine(byte[] file) {
        String start = new String(file, 0, Math.min(file.length, FIRST_LINE_BYTES_MAX), StandardCharsets.ISO_8859_1);
        return start.lines().findFirst().orElse("");
    }

    ChosenTable forPerson(Importer importer, ImportOptions options, ImportTable table) {
        ColumnChoices earlier = find(importer, options, table).remembered();
        return new ChosenTable(noted(table, earlier), earlier);
    }

    /** Nobody reads a program's preview, so no column is left out for it because a person once did that, and no encoding is guessed. */
    ChosenTable forProgram(Importer importer, ImportOptions options, ImportTable table, NamedColumnChoices named)
            throws UnreadableTableException {
        TextEncoding.refuseIfUnsure(table);
        ColumnChoices earlier = find(importer, options, table).matches().remembered();
        ColumnChoices own = named.equals(NamedColumnChoices.NONE)
                ? ColumnChoices.NONE
                : named.in(table, importer.fields(table, options));
        return new ChosenTable(own.columns().isEmpty() ? noted(table, earlier) : table, earlier.and(own));
    }

    /** Call it once the file is accepted. */
    void remember(Importer importer, ImportOptions options, ImportTable table, ColumnChoices choices) {
        if (!choices.equals(ColumnChoices.NONE)) {
            unitOfWork.inTransaction(() -> {
                columnChoiceRepository.store(layout(importer, options, table), choices, unitOfWork.now());
                return choices;
            });
        }
    }

    private ColumnChoices find(Importer importer, ImportOptions options, ImportTable table) {
        return unitOfWork.readOnly(() -> columnChoiceRepository.find(layout(importer, options, table)));
    }

    private static ImportTable noted(ImportTable table, ColumnChoices earlier) {
        return earlier.equals(ColumnChoices.NONE) ? table : table.with(LocalisableMessage.of("table.as-before"));
    }

    private static String layout(Importer importer, ImportOptions options, ImportTable table) {
        String text = Stream.concat(
                        Stream.of(
                                importer.kind(),
                                importer.recordedOnceAs(options).orElse("")),
                        table.header().stream().map(SpellingNormaliser::fold))
                .collect(Collectors.joining("\n"));
        return Hash.over(text.getBytes(StandardCharsets.UTF_8)).hex();
    }
}
