package com.jitrace.app.supply.registration;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Notes serial numbers that a file gives to more than one part. They are not errors, because makers restart their numbering each year or lot. */
@Dependent
class RepeatedSerialFinder {
    private static final int NOTES_MAX = 5;

    private final PartRepository partRepository;

    @Inject
    RepeatedSerialFinder(PartRepository partRepository) {
        this.partRepository = partRepository;
    }

    /** @param rows of parts that have no record yet */
    List<LocalisableMessage> notes(ProductId product, List<PartSheetRow> rows) {
        List<PartSheetRow> numbered =
                rows.stream().filter(PartSheetRow::hasSerial).toList();
        Set<String> used = partRepository.usedSerials(
                product, numbered.stream().map(row -> row.record().serial()).toList());
        Map<String, Integer> firstLines = new HashMap<>();
        List<LocalisableMessage> notes = new ArrayList<>();
        for (PartSheetRow row : numbered) {
            String serial = row.record().serial();
            int line = row.line();
            Integer first = firstLines.putIfAbsent(serial, line);
            if (first != null) {
                notes.add(LocalisableMessage.of("table.serial-twice", line, serial, first));
            } else if (used.contains(serial)) {
                notes.add(LocalisableMessage.of("table.serial-used", line, serial));
            }
        }
        return notes.size() <= NOTES_MAX
                ? notes
                : Stream.concat(
                                notes.stream().limit(NOTES_MAX),
                                Stream.of(LocalisableMessage.of("table.serial-more", notes.size() - NOTES_MAX)))
                        .toList();
    }
}
