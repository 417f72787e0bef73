package com.jitrace.app.web.console.list;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.console.layout.PageAddress;
import java.util.List;

/**
 * The state of one list in the page's address: {@code q}, {@code sort} (with a minus for descending), {@code page}, and in {@code columns} those
 * that the user has switched on or off.
 *
 * @param prefix of these names, like "keys."; "" for a page's main list
 */
public record ListUrlState(PageAddress here, String prefix) {
    public static ListQuery mainQuery(PageAddress pageAddress) {
        return new ListUrlState(pageAddress, "").query();
    }

    ListQuery query() {
        String sort = here.text(prefix + "sort");
        return new ListQuery(
                here.text(prefix + "q"),
                sort.replaceFirst("^-", ""),
                sort.startsWith("-"),
                Math.clamp(here.number(prefix + "page", 1), 1, Integer.MAX_VALUE),
                ListQuery.PAGE_ROWS_MAX);
    }

    boolean isSwitched(String column) {
        return List.of(here.text(prefix + "columns").split(",")).contains(column);
    }
}
