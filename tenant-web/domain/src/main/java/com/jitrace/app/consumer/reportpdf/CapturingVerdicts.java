package com.jitrace.app.consumer.reportpdf;

import com.jitrace.app.consumer.availability.AnsweringScans;
import com.jitrace.app.consumer.report.Answered;
import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.consumer.verification.Proof;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Proving;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictJson;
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
public class CapturingVerdicts {
    private static final Logger LOG = Logger.getLogger(CapturingVerdicts.class.getName());

    private final AnsweringScans scans;
    private final Proving proving;

    @Inject
    CapturingVerdicts(AnsweringScans scans, Proving proving) {
        this.scans = scans;
        this.proving = proving;
    }

    /**
     * A verdict to be stored with a report.
     *
     * @param seen the verdict's state
     */
    public record Fixed(String seen, Answered answered) {}

    /**
     * The verdict as the page gives it, for the place that the consumer names in the report.
     *
     * @param gtin 14 digits, or empty when there is only a code
     */
    public Fixed fix(Optional<String> gtin, String serial, CheckLocation location, Language language) {
        return fix(scans.verifyToProve(gtin, serial, location), gtin, language);
    }

    /** The same with what the consumer's tap of an NFC tag showed. */
    public Fixed fix(Optional<String> gtin, String serial, CheckLocation location, Language language, Visit visit) {
        return fix(scans.verifyToProve(gtin, serial, location, visit), gtin, language);
    }

    private Fixed fix(ProvableVerdict answer, Optional<String> gtin, Language language) {
        Verdict verdict = answer.verdict();
        JsonObject proved = VerdictJson.of(verdict, proof(answer), language);
        byte[] bundle = Bundle.of(gtin.orElse(""), proving.genesis(), succession(), proved);
        return new Fixed(
                verdict.state().name(), new Answered(language.tag(), GivenAnswer.toKeep(verdict, language), bundle));
    }

    /** The proof, if the node can create one. A report is stored without it otherwise, and its PDF says so. */
    private Optional<Proof> proof(ProvableVerdict answer) {
        try {
            return proving.prove(answer);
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
            return proving.succession();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "could not read the validator history; the report's proof is stored without it", e);
            return CanonicalJson.EMPTY.canonical();
        }
    }
}
