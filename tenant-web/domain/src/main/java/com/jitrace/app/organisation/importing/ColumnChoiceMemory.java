package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Remembers an organisation's choice of columns for its next file of the same kind with the same header. */
@ApplicationScoped
class ColumnChoiceMemory {
    /** A table that has just been read, and what is decided about its columns. */
    record ChosenTable(ImportTable table, ColumnChoices choices) {}

    private final UnitOfWork unitOfWork;
    private final ColumnChoiceRepository columnChoiceRepository;

    @Inject
    ColumnChoiceMemory(UnitOfWork unitOfWork, ColumnChoiceRepository columnChoiceRepository) {
        this.unitOfWork = unitOfWork;
        this.columnChoiceRepository = columnChoiceRepository;
    }

    ChosenTable forPerson(Importer importer, ImportOptions options, ImportTable table) {
        ColumnChoices earlier = find(importer, options, table).remembered();
        return new ChosenTable(noted(table, earlier), earlier);
    }

    /** Nobody reads a program's preview, so no column is left out for it because a person once did that. */
    ChosenTable forProgram(Importer importer, ImportOptions options, ImportTable table, NamedColumnChoices named)
            throws UnreadableTableException {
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
