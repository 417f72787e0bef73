package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.customer.LicencePlan;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "PlanAnswer")
public record PlanResponse(String id, String name, long codes, int days, String price) {
    static PlanResponse of(LicencePlan plan) {
        return new PlanResponse(plan.id(), plan.name(), plan.codes(), plan.days(), plan.price());
    }
}
