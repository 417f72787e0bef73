package com.jitrace.app.consumer.reportpdf;

import com.jitrace.app.consumer.availability.ScanVerdictService;
import com.jitrace.app.consumer.report.ReportedVerdict;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictJson;
import com.jitrace.app.consumer.verification.VerdictProof;
import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Captures the verdict on a code when a consumer reports a problem: its texts, and its proof for an independent check. */
@ApplicationScoped
public class VerdictSnapshotService {
    private static final Logger LOG = Logger.getLogger(VerdictSnapshotService.class.getName());

    private final ScanVerdictService scanVerdictService;
    private final VerdictProofBuilder verdictProofBuilder;

    @Inject
    VerdictSnapshotService(ScanVerdictService scanVerdictService, VerdictProofBuilder verdictProofBuilder) {
        this.scanVerdictService = scanVerdictService;
        this.verdictProofBuilder = verdictProofBuilder;
    }

    /**
     * A verdict to be stored with a report.
     *
     * @param seen the verdict's state
     */
    public record Fixed(String seen, ReportedVerdict answered) {}

    /**
     * The verdict as the page gives it, for the place that the consumer names in the report.
     *
     * @param gtin 14 digits, or empty when there is only a code
     */
    public Fixed fix(Optional<String> gtin, String serial, CheckLocation location, Language language) {
        return fix(scanVerdictService.verifyToProve(gtin, serial, location), gtin, language);
    }

    /** The same with what the consumer's tap of an NFC tag showed. */
    public Fixed fix(
            Optional<String> gtin, String serial, CheckLocation location, Language language, CheckVisitorData visit) {
        return fix(scanVerdictService.verifyToProve(gtin, serial, location, visit), gtin, language);
    }

    private Fixed fix(ProvableVerdict answer, Optional<String> gtin, Language language) {
        Verdict verdict = answer.verdict();
        JsonObject proved = VerdictJson.of(verdict, proof(answer), language);
        byte[] bundle = VerdictBundle.of(gtin.orElse(""), verdictProofBuilder.genesis(), succession(), proved);
        return new Fixed(
                verdict.state().name(),
                new ReportedVerdict(language.tag(), StoredVerdictTexts.toKeep(verdict, language), bundle));
    }

    /** The proof, if the node can create one. A report is stored without it otherwise, and its PDF says so. */
    private Optional<VerdictProof> proof(ProvableVerdict answer) {
        try {
            return verdictProofBuilder.prove(answer);
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "could not read the proof; the verdict is stored with the consumer's report without it",
                    e);
            return Optional.empty();
        }
    }

    /** Without it the signatures of later validators read as "not checked". */
    private byte[] succession() {
        try {
            return verdictProofBuilder.succession();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "could not read the validator history; the report's proof is stored without it", e);
            return CanonicalJson.EMPTY.canonical();
        }
    }
}
