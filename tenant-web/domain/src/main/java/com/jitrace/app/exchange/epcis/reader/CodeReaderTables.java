package com.jitrace.app.exchange.epcis.reader;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class CodeReaderTables implements TableOwner {
    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("code_reader"));
    }
}
