package com.jitrace.app.web.console.list;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;

/** A list that the database searches, sorts and divides into pages. A page's bean gives a short list as a plain {@code List} instead. */
@FunctionalInterface
public interface DatabasePagedListSource<T> {
    ListRows<T> read(ListQuery query);
}
