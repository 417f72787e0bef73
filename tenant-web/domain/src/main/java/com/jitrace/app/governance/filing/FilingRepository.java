package com.jitrace.app.governance.filing;

import com.jitrace.app.organisation.tenancy.ControlSnapshot;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The filings and verification files of all domains. They are held in memory, so that a public page costs no query. */
@ApplicationScoped
class FilingRepository {
    record FilingRow(
            String domain, String company, String registrationNumber, String icp, String police, String blockchain) {
        Filing filing() {
            return new Filing(company, registrationNumber, icp, police, blockchain);
        }
    }

    record FileRow(String domain, String name, String content) {}

    private record ByDomain(Map<String, Filing> filings, Map<String, List<VerificationFile>> files) {}

    private final Databases databases;
    private final ControlSnapshot<ByDomain> stored;
    private final Session session;

    @Inject
    FilingRepository(Databases databases, Clock clock, Session session) {
        this.databases = databases;
        this.stored = new ControlSnapshot<>(databases, clock, new ByDomain(Map.of(), Map.of()), this::read);
        this.session = session;
    }

    private ByDomain read() {
        return new ByDomain(
                Sql.of("SELECT domain, company, registration_number, icp, police, blockchain FROM domain_filing")
                        .list(session, FilingRow.class)
                        .stream()
                        .collect(Collectors.toUnmodifiableMap(FilingRow::domain, FilingRow::filing)),
                Sql.of("SELECT domain, name, content FROM verification_file ORDER BY name")
                        .list(session, FileRow.class)
                        .stream()
                        .collect(Collectors.groupingBy(
                                FileRow::domain,
                                Collectors.mapping(
                                        row -> new VerificationFile(row.name(), row.content()),
                                        Collectors.toUnmodifiableList()))));
    }

    Filing filing(String domain) {
        return stored.get().filings().getOrDefault(domain, Filing.NONE);
    }

    List<VerificationFile> files(String domain) {
        return stored.get().files().getOrDefault(domain, List.of());
    }

    /** Reads what other web nodes have changed in the last seconds. */
    void refresh() {
        stored.refresh();
    }

    void save(String domain, Filing filing) {
        change(Sql.of(
                "REPLACE INTO domain_filing (validated_name, domain, company, registration_number, icp, police, blockchain)"
                        + " VALUES (NULLIF(?, ''), ?)",
                domain,
                List.of(
                        domain,
                        filing.company(),
                        filing.registrationNumber(),
                        filing.icp(),
                        filing.police(),
                        filing.blockchain())));
    }

    void save(String domain, VerificationFile file) {
        change(Sql.of(
                "REPLACE INTO verification_file (validated_name, domain, name, content) VALUES (NULLIF(?, ''), ?)",
                domain,
                List.of(domain, file.name(), file.content())));
    }

    void deleteFile(String domain, String name) {
        change(Sql.of("DELETE FROM verification_file WHERE domain = ? AND name = ?", domain, Sql.ascii(name)));
    }

    private void change(Sql statement) {
        databases.inControlTransaction(() -> {
            statement.execute(session);
            return true;
        });
        refresh();
    }
}
