package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.CheckCountWorker;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.tap.NfcTapService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.Code;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Gives verdicts from the read model. This works while the chain is unavailable; the verdict then says how old its record is. */
@ApplicationScoped
public class VerdictService {
    private static final Logger LOG = Logger.getLogger(VerdictService.class.getName());

    /** While a database is away or being moved, each check of its codes fails alike. */
    private static final long FAILURE_LOGGED_EACH_MILLIS = 1_000;

    private final AtomicLong failureLoggedAt = new AtomicLong();
    private final CheckCountWorker checkCountWorker;
    private final Clock clock;
    private final VerdictReader verdicts;
    private final VerdictPackCaller verdictPackCaller;
    private final NfcTapService nfcTapService;
    private final PublicSerialLookup publicSerialLookup;

    @Inject
    VerdictService(
            CheckCountWorker checkCountWorker,
            Clock clock,
            VerdictReader verdicts,
            VerdictPackCaller verdictPackCaller,
            NfcTapService nfcTapService,
            PublicSerialLookup publicSerialLookup) {
        this.publicSerialLookup = publicSerialLookup;
        this.nfcTapService = nfcTapService;
        this.verdictPackCaller = verdictPackCaller;
        this.checkCountWorker = checkCountWorker;
        this.clock = clock;
        this.verdicts = verdicts;
    }

    /** The verdict for a consumer. The check is counted for later verdicts. */
    public Verdict check(Optional<String> gtin, String typed, CheckLocation location, CheckVisitorData visit) {
        return counted(withTag(answer(gtin, typed, location, false), visit), location, visit)
                .verdict();
    }

    /** The verdict without a place, and without counting a check. */
    public Verdict verify(String code) {
        return look(code).verdict();
    }

    /** The same together with the item as its checks are counted. */
    public ProvableVerdict look(String code) {
        return answer(Optional.empty(), code, CheckLocation.NONE, false);
    }

    /** A consumer's verdict with the input for a proof. */
    public ProvableVerdict checkToProve(
            Optional<String> gtin, String typed, CheckLocation location, CheckVisitorData visit) {
        return counted(withTag(answer(gtin, typed, location, true), visit), location, visit);
    }

    /**
     * Uses up the message that an NFC tag put into its link, and returns the receipt for {@link CheckVisitorData#withTap}. It is "" for a code without a tag, and
     * when the tap cannot be stored; the verdict then asks for a tap.
     */
    public String redeemTap(String typed, String data, String mac, CheckVisitorData visit) {
        try {
            return Code.read(typed)
                    .flatMap(code -> nfcTapService.redeem(code, data, mac, visit))
                    .orElse("");
        } catch (RuntimeException e) {
            logFailure(e);
            return "";
        }
    }

    /** Adds what this visit knows of the item's NFC tag, if it has one. */
    public ProvableVerdict withTag(ProvableVerdict answer, CheckVisitorData visit) {
        Verdict verdict = answer.verdict();
        try {
            return verdict.item()
                    .flatMap(item -> nfcTapService.read(item, visit.tapReceipt(), visit.userAgent()))
                    .map(tap -> new ProvableVerdict(
                            NfcTagVerdictRules.apply(verdict, tap), answer.ground(), answer.checked()))
                    .orElse(answer);
        } catch (RuntimeException e) {
            logFailure(e);
            return nothing(VerdictState.UNAVAILABLE, verdict.code(), clock.millis());
        }
    }

    private ProvableVerdict counted(ProvableVerdict answer, CheckLocation location, CheckVisitorData visit) {
        Verdict verdict = answer.verdict().seenIn(visit.browserSecret());
        answer.checked().ifPresent(item -> checkCountWorker.count(item, visit, location, verdict.isOpenedByOthers()));
        return new ProvableVerdict(verdict, answer.ground(), answer.checked());
    }

    /**
     * The verdict on a code with the input for a proof, without counting a check.
     *
     * @param gtin the 14 digits of the link, or empty when only a code was typed
     * @param typed the serial of the link, or the typed text
     * @param location where the consumer is
     */
    public ProvableVerdict verifyToProve(Optional<String> gtin, String typed, CheckLocation location) {
        return answer(gtin, typed, location, true);
    }

    /** The same for the code's own item, also if its label is on another one. */
    public ProvableVerdict verifyLabelToProve(Code code) {
        long now = clock.millis();
        return verdicts.read(code, new VerdictReader.Asked(Optional.empty(), CheckLocation.NONE, now, true))
                .orElseGet(() -> nothing(VerdictState.UNKNOWN, code.value(), now));
    }

    private ProvableVerdict answer(Optional<String> gtin, String typed, CheckLocation location, boolean toProve) {
        long now = clock.millis();
        try {
            Optional<Code> code = Code.read(typed);
            VerdictReader.Asked asked = new VerdictReader.Asked(gtin, location, now, toProve);
            return code.flatMap(issued -> verdicts.read(issued, asked))
                    .or(() -> gtin.flatMap(digits -> publicSerialLookup.code(digits, typed))
                            .flatMap(adopted -> verdicts.read(adopted, asked)))
                    .map(found -> publicSerialLookup
                            .carrier(found.verdict())
                            .flatMap(carrier -> verdicts.read(carrier, asked))
                            .orElse(found))
                    .map(verdictPackCaller::withReasons)
                    .or(() -> gtin.flatMap(digits -> publicSerialLookup.withoutItem(
                                    digits,
                                    nothing(VerdictState.UNKNOWN, typed, now).verdict()))
                            .map(verdict -> new ProvableVerdict(verdict, Optional.empty(), Optional.empty())))
                    .orElseGet(() -> code.isEmpty()
                            ? nothing(VerdictState.MISTYPED, typed, now)
                            : nothing(VerdictState.UNKNOWN, code.get().value(), now));
        } catch (RuntimeException e) {
            logFailure(e);
            return nothing(VerdictState.UNAVAILABLE, typed, now);
        }
    }

    private void logFailure(RuntimeException e) {
        long now = clock.millis();
        long last = failureLoggedAt.get();
        boolean due = Math.abs(now - last) >= FAILURE_LOGGED_EACH_MILLIS && failureLoggedAt.compareAndSet(last, now);
        LOG.log(due ? Level.SEVERE : Level.FINE, "a code could not be checked", e);
    }

    private static ProvableVerdict nothing(VerdictState state, String code, long now) {
        Verdict verdict = Verdict.withoutItem(state, code, "", Optional.empty(), now);
        return new ProvableVerdict(verdict, Optional.empty(), Optional.empty());
    }
}
