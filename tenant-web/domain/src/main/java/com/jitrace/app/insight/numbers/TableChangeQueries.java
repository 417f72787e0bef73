package com.jitrace.app.insight.numbers;

import com.jitrace.app.organisation.tenancy.Sql;

/** Lets open pages follow a table that another package owns. */
public interface TableChangeQueries {
    /** An expression whose value differs after a change. It must be cheap, because each open page asks every second. */
    Sql stamp();
}
