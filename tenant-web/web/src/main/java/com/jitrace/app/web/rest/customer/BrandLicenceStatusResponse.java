package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.LicenceBalance;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(
        name = "CustomerAnswer",
        description = "A brand's licences, plan, open request and suspension. Times are milliseconds since 1970.")
public record BrandLicenceStatusResponse(
        String id,
        String name,
        long codesLeft,
        @Schema(description = "The end of its last licence") long until,
        List<LicenceBalance.LicenceWarning> warnings,
        List<LicenceAnswer> licences,
        Optional<PlanResponse> plan,
        Optional<RequestedLicence> request,
        Optional<SuspensionAnswer> suspension) {
    public record LicenceAnswer(String id, long granted, long issued, long until) {}

    public record RequestedLicence(
            long codes,
            int days,
            long askedAt,

            @Schema(description = "Whether the operators are signing")
            boolean proposed) {}

    public record SuspensionAnswer(long since, String reason) {}

    static BrandLicenceStatusResponse of(CustomerAccount account) {
        LicenceBalance balance = account.balance();
        return new BrandLicenceStatusResponse(
                account.id(),
                account.name(),
                balance.left(),
                balance.until(),
                balance.warnings(),
                balance.licences().stream()
                        .map(one -> new LicenceAnswer(one.id(), one.granted(), one.issued(), one.until()))
                        .toList(),
                account.plan().map(PlanResponse::of),
                account.request()
                        .map(one -> new RequestedLicence(one.codes(), one.days(), one.askedAt(), one.proposed())),
                account.suspension().map(one -> new SuspensionAnswer(one.since(), one.reason())));
    }
}
