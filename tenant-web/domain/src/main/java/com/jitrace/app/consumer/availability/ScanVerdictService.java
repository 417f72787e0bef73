package com.jitrace.app.consumer.availability;

import com.jitrace.app.consumer.scananalysis.PageVisit;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.geo.CheckLocation;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.hibernate.JDBCException;

/** Gives consumers and owners their verdicts, also while the database fails and after a restore. */
@ApplicationScoped
public class ScanVerdictService {
    private static final Logger LOG = Logger.getLogger(ScanVerdictService.class.getName());

    private final VerdictService verdictService;
    private final ChainVerdictFallback chainVerdictFallback;
    private final RestoreNoteAdder restoreNoteAdder;
    private final RecentWarningCache warnings;

    @Inject
    ScanVerdictService(
            VerdictService verdictService,
            ChainVerdictFallback chainVerdictFallback,
            RestoreNoteAdder restoreNoteAdder,
            RecentWarningCache warnings) {
        this.warnings = warnings;
        this.verdictService = verdictService;
        this.chainVerdictFallback = chainVerdictFallback;
        this.restoreNoteAdder = restoreNoteAdder;
    }

    /** Call it at the start, once a restore is finished. No restore happens while a node runs. */
    public void readRestores() {
        restoreNoteAdder.readGaps();
    }

    /** Like {@link VerdictService#check}. */
    public Verdict check(Optional<String> gtin, String typed, CheckLocation location, PageVisit visit) {
        return completed(gtin, verdictService.check(gtin, typed, location, visit));
    }

    /** Like {@link VerdictService#checkToProve}. */
    public ProvableVerdict checkToProve(Optional<String> gtin, String typed, CheckLocation location, PageVisit visit) {
        return completed(gtin, verdictService.checkToProve(gtin, typed, location, visit));
    }

    /** Like {@link VerdictService#verifyToProve}. */
    public ProvableVerdict verifyToProve(Optional<String> gtin, String typed, CheckLocation location) {
        return completed(gtin, verdictService.verifyToProve(gtin, typed, location));
    }

    /** The same with what the visitor's tap of an NFC tag showed. */
    public ProvableVerdict verifyToProve(Optional<String> gtin, String typed, CheckLocation location, PageVisit visit) {
        return completed(gtin, verdictService.withTag(verdictService.verifyToProve(gtin, typed, location), visit));
    }

    /** Like {@link VerdictService#look}. An owner's act needs the whole record, so the chain does not stand in for the database. */
    public ProvableVerdict look(String code) {
        ProvableVerdict answer = verdictService.look(code);
        return new ProvableVerdict(
                restoreNoteAdder.addTo(Optional.empty(), answer.verdict(), gap -> gap.isRecent(answer.verdict())),
                answer.ground(),
                answer.checked());
    }

    /** Like {@link VerdictService#redeemTap}. */
    public String redeemTap(String typed, String data, String mac, PageVisit visit) {
        return verdictService.redeemTap(typed, data, mac, visit);
    }

    /** For a page that the database cannot complete. The result names no item, so that its page needs no query. */
    public Verdict withoutDatabase(Verdict verdict) {
        return warnings.addTo(chainVerdictFallback.of(Optional.empty(), verdict));
    }

    private ProvableVerdict completed(Optional<String> gtin, ProvableVerdict answer) {
        return new ProvableVerdict(completed(gtin, answer.verdict()), answer.ground(), answer.checked());
    }

    private Verdict completed(Optional<String> gtin, Verdict verdict) {
        if (verdict.state() == VerdictState.UNAVAILABLE) {
            return warnings.addTo(chainVerdictFallback.of(gtin, verdict));
        }
        warnings.remember(verdict);
        try {
            return restoreNoteAdder.addTo(gtin, verdict, gap -> true);
        } catch (JDBCException e) {
            LOG.log(Level.WARNING, "a scan is answered without the database: {0}", e.toString());
            return warnings.addTo(chainVerdictFallback.of(gtin, verdict));
        }
    }
}
