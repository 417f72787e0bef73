package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.suspension.BrandSuspension;
import java.util.Optional;

/** A brand as a customer of the operators. */
public record CustomerAccount(
        String id,
        String name,
        LicenceBalance balance,
        Optional<LicencePlan> plan,
        Optional<PendingLicenceRequest> request,
        Optional<BrandSuspension> suspension) {
    private static final int DAYS_WITHOUT_PLAN = 365;
    private static final long CODES_WITHOUT_LICENCE = 10_000;

    /** What it gets unless another plan is chosen: its plan, or else as many codes as last time, for a year. */
    public LicencePlan usualLicence() {
        return plan.orElseGet(() -> new LicencePlan(
                "",
                "",
                balance.licences().isEmpty()
                        ? CODES_WITHOUT_LICENCE
                        : balance.licences().getFirst().granted(),
                DAYS_WITHOUT_PLAN,
                ""));
    }
}
