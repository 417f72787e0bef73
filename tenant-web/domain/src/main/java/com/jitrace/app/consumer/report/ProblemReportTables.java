package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class ProblemReportTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("problem_report").exported(),
                DatabaseTable.ofOrganisation("report_answer").exported(),
                DatabaseTable.ofOrganisation("report_photo").exported());
    }
}
