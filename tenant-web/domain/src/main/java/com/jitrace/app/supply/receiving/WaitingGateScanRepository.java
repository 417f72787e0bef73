package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The scans that wait for their records, in the caller's transaction. */
@Dependent
public class WaitingGateScanRepository {
    /** Longer texts name no part. */
    static final int SEEN_CHARACTERS_MAX = 2_000;

    private static final String COLUMNS = "seen_hash, seen, gate_id, account_id, scanned_at";

    /** @param accountId of the clerk */
    public record WaitingScan(String seenHash, String seen, String gateId, String accountId, long scannedAt) {}

    private final Session session;

    @Inject
    WaitingGateScanRepository(Session session) {
        this.session = session;
    }

    /** @param height of the read model that lacked the record */
    void add(String seen, GateScan scan, long height) {
        Sql.of(
                        "REPLACE INTO receiving_wait (" + COLUMNS + ", height) VALUES (?)",
                        List.of(
                                SecretTokens.sha256(seen),
                                seen,
                                scan.gateId(),
                                scan.decidedBy(),
                                scan.scannedAt(),
                                height))
                .execute(session);
    }

    List<WaitingScan> newest(int rowsMax) {
        return Sql.of("SELECT " + COLUMNS + " FROM receiving_wait ORDER BY scanned_at DESC, seen_hash LIMIT ?", rowsMax)
                .list(session, WaitingScan.class);
    }

    long count() {
        return Sql.of("SELECT COUNT(*) FROM receiving_wait").number(session);
    }

    /** The lowest height at which a record was looked for; above any height if nothing waits. */
    long lowestHeight() {
        return Sql.of("SELECT COALESCE(MIN(height), ?) FROM receiving_wait", Long.MAX_VALUE)
                .number(session);
    }

    /** Those whose records were not looked for at this height, the longest unchecked first. */
    List<WaitingScan> checkedBelow(long height, int rowsMax) {
        return Sql.of(
                        "SELECT " + COLUMNS
                                + " FROM receiving_wait WHERE height < ? ORDER BY height, scanned_at LIMIT ?",
                        height,
                        rowsMax)
                .list(session, WaitingScan.class);
    }

    int markChecked(List<WaitingScan> scans, long height) {
        return Sql.of(
                        "UPDATE receiving_wait SET height = ? WHERE seen_hash IN (?)",
                        height,
                        scans.stream().map(WaitingScan::seenHash).toList())
                .update(session);
    }

    boolean remove(String seenHash) {
        return Sql.of("DELETE FROM receiving_wait WHERE seen_hash = ?", Sql.ascii(seenHash))
                        .update(session)
                > 0;
    }
}
