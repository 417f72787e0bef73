package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the tables {@code code_download}, {@code code_link} and {@code code_read} in the open database. */
@Dependent
public class CodeDownloadRepository implements RestoredLinkOwner {

    private final Session session;

    @Inject
    CodeDownloadRepository(Session session) {
        this.session = session;
    }

    long countLinks(String job) {
        return session.createQuery("select count(l) from CodeDownloadLink l where l.jobId = :job", Long.class)
                .setParameter("job", job)
                .getSingleResult();
    }

    void insert(CodeDownloadLink codeLink) {
        session.persist(codeLink);
    }

    Optional<CodeDownloadLink> findCodeLink(String id) {
        return Optional.ofNullable(session.find(CodeDownloadLink.class, id));
    }

    Optional<CodeDownloadLink> lockCodeLink(String id) {
        return RowLocks.lock(session, CodeDownloadLink.class, id);
    }

    public void insert(CodeDownload codeDownload) {
        session.persist(codeDownload);
    }

    List<CodeDownload> list(int offset, int rowsMax) {
        return session.createQuery("from CodeDownload d order by d.id desc", CodeDownload.class)
                .setFirstResult(offset)
                .setMaxResults(rowsMax)
                .list();
    }

    void addRead(long day, String reader, ItemCodeAccessService.CodePurpose purpose, String ref, long count) {
        Sql.of(
                        "INSERT INTO code_read (day_start, reader, purpose, ref, codes) VALUES (?) ON DUPLICATE KEY UPDATE codes = codes + ?",
                        List.of(day, reader, purpose.name(), ref, count),
                        count)
                .execute(session);
    }

    long codesRead(long day, String reader, ItemCodeAccessService.CodePurpose purpose, String ref) {
        return Sql.of(
                        "SELECT codes FROM code_read WHERE day_start = ? AND reader = ? AND purpose = ? AND ref = ?",
                        day,
                        reader,
                        purpose.name(),
                        ref)
                .number(session);
    }

    @Override
    public void endAfterRestore(long now) {
        Sql.of("UPDATE code_link SET used_at = ? WHERE used_at = 0", now).execute(session);
    }
}
