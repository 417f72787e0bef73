package com.jitrace.app.exchange.epcis.work;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;

/** Says when some {@link EpcisTask}s next have work, so that one statement can ask for all of them. */
public interface EpcisTaskDueTimeQueries {
    /** Subqueries for a time in milliseconds since 1970 each; NULL or no row for never. */
    List<Sql> dueTimes();
}
