package com.jitrace.app.consumer.availability;

import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.Code;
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
    private final VerdictRestoreCaveatAdder verdictRestoreCaveatAdder;
    private final RecentlyWarnedCodeCache recentlyWarnedCodeCache;

    @Inject
    ScanVerdictService(
            VerdictService verdictService,
            ChainVerdictFallback chainVerdictFallback,
            VerdictRestoreCaveatAdder verdictRestoreCaveatAdder,
            RecentlyWarnedCodeCache recentlyWarnedCodeCache) {
        this.recentlyWarnedCodeCache = recentlyWarnedCodeCache;
        this.verdictService = verdictService;
        this.chainVerdictFallback = chainVerdictFallback;
        this.verdictRestoreCaveatAdder = verdictRestoreCaveatAdder;
    }

    /** Call it at the start, once a restore is finished. No restore happens while a node runs. */
    public void readRestores() {
        verdictRestoreCaveatAdder.readGaps();
    }

    /** Like {@link VerdictService#check}. */
    public Verdict check(Optional<String> gtin, String typed, CheckLocation location, CheckVisitorData visit) {
        return completed(gtin, verdictService.check(gtin, typed, location, visit));
    }

    /** Like {@link VerdictService#checkToProve}. */
    public ProvableVerdict checkToProve(
            Optional<String> gtin, String typed, CheckLocation location, CheckVisitorData visit) {
        return completed(gtin, verdictService.checkToProve(gtin, typed, location, visit));
    }

    /** Like {@link VerdictService#verifyToProve}. */
    public ProvableVerdict verifyToProve(Optional<String> gtin, String typed, CheckLocation location) {
        return completed(gtin, verdictService.verifyToProve(gtin, typed, location));
    }

    /** Like {@link VerdictService#verifyLabelToProve}. */
    public ProvableVerdict verifyLabelToProve(Code code) {
        return completed(Optional.empty(), verdictService.verifyLabelToProve(code));
    }

    /** The same as {@link #verifyToProve(Optional, String, CheckLocation)} with what the visitor's tap of an NFC tag showed. */
    public ProvableVerdict verifyToProve(
            Optional<String> gtin, String typed, CheckLocation location, CheckVisitorData visit) {
        return completed(gtin, verdictService.withTag(verdictService.verifyToProve(gtin, typed, location), visit));
    }

    /** Like {@link VerdictService#look}. An owner's act needs the whole record, so the chain does not stand in for the database. */
    public ProvableVerdict look(String code) {
        ProvableVerdict answer = verdictService.look(code);
        return new ProvableVerdict(
                verdictRestoreCaveatAdder.addTo(
                        Optional.empty(), answer.verdict(), gap -> gap.isRecent(answer.verdict())),
                answer.ground(),
                answer.checked());
    }

    /** Like {@link VerdictService#redeemTap}. */
    public String redeemTap(String typed, String data, String mac, CheckVisitorData visit) {
        return verdictService.redeemTap(typed, data, mac, visit);
    }

    /** For a page that the database cannot complete. The result names no item, so that its page needs no query. */
    public Verdict withoutDatabase(Verdict verdict) {
        return recentlyWarnedCodeCache.addTo(chainVerdictFallback.of(Optional.empty(), verdict));
    }

    private ProvableVerdict completed(Optional<String> gtin, ProvableVerdict answer) {
        return new ProvableVerdict(completed(gtin, answer.verdict()), answer.ground(), answer.checked());
    }

    private Verdict completed(Optional<String> gtin, Verdict verdict) {
        if (verdict.state() == VerdictState.UNAVAILABLE) {
            return recentlyWarnedCodeCache.addTo(chainVerdictFallback.of(gtin, verdict));
        }
        recentlyWarnedCodeCache.remember(verdict);
        try {
            return verdictRestoreCaveatAdder.addTo(gtin, verdict, gap -> true);
        } catch (JDBCException e) {
            LOG.log(Level.WARNING, "a scan is answered without the database: {0}", e.toString());
            return recentlyWarnedCodeCache.addTo(chainVerdictFallback.of(gtin, verdict));
        }
    }
}
