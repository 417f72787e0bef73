package com.jitrace.app.governance.tier;

import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.table.FieldFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks a partner's name and details. */
final class PartnerDetailsValidator {
    static final String NUMBER = "number";

    private static final int NUMBER_CHARACTERS_MAX = 40;
    private static final int PERSON_CHARACTERS_MAX = 60;
    private static final int ADDRESS_CHARACTERS_MAX = 200;

    /** Wider than an organisation's, because only the brand's directory has it, and trade names have all kinds of punctuation. */
    private static final Pattern NAME = Pattern.compile("(?=.*[\\p{L}\\p{N}])[^\\p{C}\\p{Zl}\\p{Zp}]{2,120}");

    /** What a spreadsheet makes of many digits. */
    private static final Pattern ROUNDED = Pattern.compile("[0-9][.,][0-9]+E\\+[0-9]+");

    private PartnerDetailsValidator() {}

    static List<FieldFault> ofDetails(PartnerDetails details) {
        return Stream.of(
                        fault(NUMBER, details.number(), NUMBER_CHARACTERS_MAX),
                        fault("contact", details.contact(), PERSON_CHARACTERS_MAX),
                        fault("phone", details.phone(), PERSON_CHARACTERS_MAX),
                        fault("address", details.address(), ADDRESS_CHARACTERS_MAX),
                        fault("salesperson", details.salesperson(), PERSON_CHARACTERS_MAX))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<FieldFault> fault(String field, String text, int charactersMax) {
        if (text.length() > charactersMax) {
            return Optional.of(FieldFault.of(field, "partners.too-long", charactersMax));
        }
        return Optional.of(FieldFault.of(field, "partners.rounded", text))
                .filter(any -> ROUNDED.matcher(text).matches());
    }

    /** A name that is stored already passes, whatever it is. */
    static List<FieldFault> of(PartnerDirectoryEntry entry, PartnerDirectory directory) {
        List<FieldFault> faults = new ArrayList<>(ofDetails(entry.details()));
        Optional<PartnerDirectoryEntry> stored = directory.find(entry.party());
        boolean sameName = stored.filter(one -> one.name().equals(entry.name())).isPresent();
        boolean wasNumbered =
                stored.filter(one -> !one.details().number().isEmpty()).isPresent();
        if (!sameName && !NAME.matcher(entry.name()).matches()) {
            faults.add(FieldFault.of("name", "partners.name-bad").withCode("apply.name-bad"));
        } else if ((!sameName || wasNumbered)
                && entry.details().number().isEmpty()
                && directory.named(entry.name()).stream()
                        .anyMatch(other -> !other.party().equals(entry.party()))) {
            faults.add(FieldFault.of("name", "partners.name-taken").withCode("apply.name-taken"));
        }
        ofNumber(entry, directory).ifPresent(faults::add);
        return faults;
    }

    static Optional<FieldFault> ofNumber(PartnerDirectoryEntry entry, PartnerDirectory directory) {
        return directory
                .numbered(entry.details().number())
                .filter(other -> !other.party().equals(entry.party()))
                .map(other -> FieldFault.of(NUMBER, "partners.number-taken", other.name()));
    }
}
