package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.StatementCodec;
import com.jitrace.app.sync.readmodel.ChainRecordStatusQueries;
import com.jitrace.app.sync.readmodel.ItemHistoryQueries;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import com.jitrace.chain.entry.CodeLicenceStatement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.YearMonth;
import java.util.List;
import org.hibernate.Session;

/** A brand's licences, and what it used of the platform. */
@Dependent
class LicenceUsageQueries {

    private final Session session;
    private final ItemHistoryQueries itemHistoryQueries;
    private final LicenceAndAuthorisationQueries licenceAndAuthorisationQueries;
    private final ChainRecordStatusQueries chainRecordStatusQueries;

    @Inject
    LicenceUsageQueries(
            Session session,
            ItemHistoryQueries itemHistoryQueries,
            LicenceAndAuthorisationQueries licenceAndAuthorisationQueries,
            ChainRecordStatusQueries chainRecordStatusQueries) {
        this.session = session;
        this.itemHistoryQueries = itemHistoryQueries;
        this.licenceAndAuthorisationQueries = licenceAndAuthorisationQueries;
        this.chainRecordStatusQueries = chainRecordStatusQueries;
    }

    LicenceBalance licenceBalance(long now) {
        return new LicenceBalance(
                licenceAndAuthorisationQueries.licenceUses().stream()
                        .map(use ->
                                new LicenceBalance.HeldLicence(use.id(), use.granted(), use.issued(), use.untilTime()))
                        .toList(),
                now);
    }

    /** The ids of the licences of all brands that the operators sent to the chain in this month. */
    List<String> licencesGrantedIn(YearMonth month) {
        return Sql.of(
                        "SELECT statements FROM proposal WHERE state = 'SENT' AND kind IN ('BRAND', 'LICENCE') AND decided_at >= ? AND decided_at < ?",
                        MonthlyUsage.start(month),
                        MonthlyUsage.start(month.plusMonths(1)))
                .texts(session)
                .stream()
                .flatMap(text -> StatementCodec.read(text).stream())
                .filter(CodeLicenceStatement.class::isInstance)
                .map(statement -> ((CodeLicenceStatement) statement).licence())
                .toList();
    }

    MonthlyUsage monthlyUsage(YearMonth month, List<String> grantedLicences) {
        long from = MonthlyUsage.start(month);
        long to = MonthlyUsage.start(month.plusMonths(1));
        return new MonthlyUsage(
                month.toString(),
                licenceAndAuthorisationQueries.codesGrantedBy(grantedLicences),
                chainRecordStatusQueries.countCodesIssuedBetween(from, to),
                itemHistoryQueries.countEntriesBetween(from, to),
                Sql.of(
                                "SELECT SUM(checks) FROM check_day WHERE epoch_day BETWEEN ? AND ?",
                                month.atDay(1).toEpochDay(),
                                month.atEndOfMonth().toEpochDay())
                        .number(session),
                Sql.of("SELECT SUM(bytes + picture_bytes) FROM media_space").number(session));
    }
}
