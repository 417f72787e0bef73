package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import java.util.Locale;
import java.util.Optional;

/**
 * A print order as it was typed.
 *
 * @param first counted from 0
 * @param design an id, or "" for the standard design
 * @param lot or ""
 * @param printer a partner's party, or "" when the brand prints itself
 */
public record PrintRequest(
        BatchRef ref,
        int first,
        Optional<Integer> last,
        String design,
        LabelFormat format,
        Optional<Integer> perFile,
        String lot,
        PartyId printer,
        String note) {
    public static final int NOTE_CHARACTERS_MAX = 500;

    public PrintRequest {
        ref = new BatchRef(AsciiColumn.searchValue(ref.value().strip().toUpperCase(Locale.ROOT)));
        lot = LotRepository.tidy(lot);
        note = note.strip();
    }

    int labelsPerFile() {
        return perFile.orElse(format.labelsPerFileMax);
    }
}
