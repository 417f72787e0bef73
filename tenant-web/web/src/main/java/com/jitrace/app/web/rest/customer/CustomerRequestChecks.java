package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.customer.MonthlyUsage;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.ws.rs.WebApplicationException;
import java.time.YearMonth;
import java.util.List;

/** Checks that the resources of this package share. */
final class CustomerRequestChecks {
    private CustomerRequestChecks() {}

    /** Ends the request with 422 if there are faults. */
    static void require(List<FieldFault> faults) {
        if (!faults.isEmpty()) {
            throw new WebApplicationException(ListChangeResponse.refused(faults));
        }
    }

    static YearMonth month(String typed) {
        return MonthlyUsage.readMonth(typed)
                .orElseThrow(() -> RequestValidation.wrongForm("month", "a month like 2026-12"));
    }
}
