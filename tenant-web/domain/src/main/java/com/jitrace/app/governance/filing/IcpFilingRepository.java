package com.jitrace.app.governance.filing;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The filings and verification files of all domains, in the control database. */
@Dependent
class IcpFilingRepository {
    record FilingRow(
            String domain, String company, String registrationNumber, String icp, String police, String blockchain) {
        DomainIcpFiling filing() {
            return new DomainIcpFiling(company, registrationNumber, icp, police, blockchain);
        }
    }

    record FileRow(String domain, String name, String content) {}

    private final Session session;

    @Inject
    IcpFilingRepository(Session session) {
        this.session = session;
    }

    Map<String, DomainIcpFiling> filingsByDomain() {
        return Sql.of("SELECT domain, company, registration_number, icp, police, blockchain FROM domain_filing")
                .list(session, FilingRow.class)
                .stream()
                .collect(Collectors.toUnmodifiableMap(FilingRow::domain, FilingRow::filing));
    }

    Map<String, List<DomainVerificationFile>> filesByDomain() {
        return Sql.of("SELECT domain, name, content FROM verification_file ORDER BY name")
                .list(session, FileRow.class)
                .stream()
                .collect(Collectors.groupingBy(
                        FileRow::domain,
                        Collectors.mapping(
                                row -> new DomainVerificationFile(row.name(), row.content()),
                                Collectors.toUnmodifiableList())));
    }

    void save(String domain, DomainIcpFiling filing) {
        Sql.of(
                        "REPLACE INTO domain_filing (validated_name, domain, company, registration_number, icp, police, blockchain)"
                                + " VALUES (NULLIF(?, ''), ?)",
                        domain,
                        List.of(
                                domain,
                                filing.company(),
                                filing.registrationNumber(),
                                filing.icp(),
                                filing.police(),
                                filing.blockchain()))
                .execute(session);
    }

    void save(String domain, DomainVerificationFile file) {
        Sql.of(
                        "REPLACE INTO verification_file (validated_name, domain, name, content) VALUES (NULLIF(?, ''), ?)",
                        domain,
                        List.of(domain, file.name(), file.content()))
                .execute(session);
    }

    void deleteFile(String domain, String name) {
        Sql.of("DELETE FROM verification_file WHERE domain = ? AND name = ?", domain, Sql.ascii(name))
                .execute(session);
    }
}
