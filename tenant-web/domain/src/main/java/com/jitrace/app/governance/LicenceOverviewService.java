package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/** Shows operators how many codes a brand may issue and has left, which everyone can read on the chain anyway. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class LicenceOverviewService {
    /** The codes of all valid licences together. */
    public record Sum(long granted, long left) {}

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final Clock clock;

    @Inject
    LicenceOverviewService(Databases databases, ReadModelQueries readModelQueries, Clock clock) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.clock = clock;
    }

    public Sum of(Organisation organisation) {
        if (organisation.kind() != Organisation.Kind.BRAND) {
            return new Sum(0, 0);
        }
        List<CertifiedLicence> inForce = databases.inTransaction(organisation.id(), readModelQueries::licences).stream()
                .filter(licence -> licence.until() > clock.millis())
                .toList();
        return new Sum(
                inForce.stream().mapToLong(CertifiedLicence::granted).sum(),
                inForce.stream().mapToLong(CertifiedLicence::left).sum());
    }
}
