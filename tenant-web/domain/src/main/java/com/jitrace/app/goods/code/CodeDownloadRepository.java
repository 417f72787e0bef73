package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the tables {@code code_download} and {@code code_read} in the open database. */
@Dependent
public class CodeDownloadRepository {

    private final Session session;

    @Inject
    CodeDownloadRepository(Session session) {
        this.session = session;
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

    void addRead(long day, String reader, ItemCodeAccessService.CodePurpose purpose, BatchRef ref, long count) {
        Sql.of(
                        "INSERT INTO code_read (day_start, reader, purpose, ref, codes) VALUES (?) ON DUPLICATE KEY UPDATE codes = codes + ?",
                        List.of(day, reader, purpose.name(), ref, count),
                        count)
                .execute(session);
    }

    long codesRead(long day, String reader, ItemCodeAccessService.CodePurpose purpose, BatchRef ref) {
        return Sql.of(
                        "SELECT codes FROM code_read WHERE day_start = ? AND reader = ? AND purpose = ? AND ref = ?",
                        day,
                        reader,
                        purpose.name(),
                        ref)
                .number(session);
    }
}
