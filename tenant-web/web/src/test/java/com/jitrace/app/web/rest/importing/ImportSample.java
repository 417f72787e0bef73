package com.jitrace.app.web.rest.importing;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A good file of two rows for {@link ImportContractIT}.
 *
 * @param rows the header first
 * @param list of the console that exports what the file records
 */
record ImportSample(
        TestOrganisation sender,
        Role role,
        ImportOptions options,
        List<List<String>> rows,
        Optional<ConsoleList> list) {

    /** @param facelet below {@code webapp} */
    record ConsoleList(String facelet, String id) {}

    /** From the administrator; the lines have commas between their cells. */
    static ImportSample of(TestBrand brand, ImportOptions options, String... lines) {
        return new ImportSample(
                brand.organisation,
                Role.BRAND_ADMIN,
                options,
                Stream.of(lines).map(line -> List.of(line.split(",", -1))).toList(),
                Optional.empty());
    }

    ImportSample from(TestPartner partner, Role other) {
        return new ImportSample(partner.organisation, other, options, rows, list);
    }

    ImportSample listedIn(String facelet, String id) {
        return new ImportSample(sender, role, options, rows, Optional.of(new ConsoleList(facelet, id)));
    }
}
