package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.hiddencode.HiddenCodeService;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.web.security.address.CodeGuessLimiter;
import com.jitrace.app.web.security.address.HiddenCodeLimiter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;

/** Takes a hidden code that was typed or scanned, and limits wrong ones. */
@ApplicationScoped
public class HiddenCodeForm {

    private static final int TYPED_CHARACTERS_MAX = 100;
    private static final String UNKNOWN_CITY = "place.not-found";
    private static final String WRONG_CAP = "voucher.wrong-cap";

    /**
     * What became of the form.
     *
     * @param voucher or ""
     * @param refusal the key of its text, or ""
     * @param typed the hidden code, if it was typed and only the city is to be corrected; else ""
     */
    public record Attempt(int status, String voucher, String refusal, String typed) {
        static final Attempt NONE = new Attempt(200, "", "", "");

        /** The code was right, and the item's page says the rest. */
        static final Attempt DONE = new Attempt(303, "", "", "");

        static Attempt refused(int status, String refusal) {
            return new Attempt(status, "", refusal, "");
        }

        boolean wasRight() {
            return equals(DONE) || !voucher.isEmpty();
        }

        /** Whether the scanned hidden code is that of another item. A scan has no typing errors. */
        public boolean isWrongCap() {
            return refusal.equals(WRONG_CAP);
        }

        /** Whether the form must ask for the 13 characters, although the browser may have scanned some. */
        public boolean doubtsScan() {
            return !typed.isEmpty() || !(refusal.isEmpty() || refusal.equals(UNKNOWN_CITY));
        }
    }

    private final HiddenCodeService hiddenCodes;
    private final HiddenCodeLimiter limiter;
    private final OwnableItemFinder ownableItemFinder;

    @Inject
    HiddenCodeForm(HiddenCodeService hiddenCodes, HiddenCodeLimiter limiter, OwnableItemFinder ownableItemFinder) {
        this.ownableItemFinder = ownableItemFinder;
        this.hiddenCodes = hiddenCodes;
        this.limiter = limiter;
    }

    /** Counts a scan of the hidden code if the item is opened already. The consumer's place may show that it is not the same table. */
    void noteScan(String code, SecretText hiddenCode, CheckLocation location, CheckVisitorData visit) {
        if (visit.person()) {
            ownableItemFinder
                    .findIfReachable(code)
                    .ifPresent(item -> hiddenCodes.noteScan(item, hiddenCode.reveal(), location, visit));
        }
    }

    Attempt submit(OwnableItem item, ItemPageParameters asked, CheckVisitorData visit, HttpServletRequest request) {
        if (limiter.ask(visit.address(), item.id(), "") != CodeGuessLimiter.Price.FREE) {
            return Attempt.refused(429, "voucher.wait");
        }
        Optional<String> typed = Optional.ofNullable(request.getParameter("inner"))
                .map(text -> text.length() <= TYPED_CHARACTERS_MAX ? text : "");
        Optional<String> hiddenCode = typed.or(
                () -> HiddenCodeCookies.scanned(request, item.verdict().code()).map(SecretText::reveal));
        Optional<CheckLocation> location = asked.city().isPresent()
                ? new ConsumerCityInput(asked.city().get()).area().map(CheckLocation::named)
                : Optional.of(asked.location());
        if (hiddenCode.isEmpty()) {
            // the scan is too long ago, so the form asks for the characters
            return Attempt.NONE;
        } else if (location.isEmpty()) {
            return new Attempt(422, "", UNKNOWN_CITY, typed.orElse(""));
        } else if (request.getParameter("unseen") != null) {
            // the script has just found the place, and it is published only after the consumer has seen it
            return new Attempt(200, "", "", typed.orElse(""));
        }
        return switch (hiddenCodes.use(item, hiddenCode.get(), location.get(), visit)) {
            case HiddenCodeService.Accepted accepted ->
                accepted.voucher()
                        .map(voucher -> new Attempt(200, voucher, "", ""))
                        .orElse(
                                item.verdict().standing().seal().watched()
                                        ? Attempt.DONE
                                        : Attempt.refused(422, "voucher.none"));
            case HiddenCodeService.Refused.MISTYPED -> Attempt.refused(422, "m.refused.MISTYPED");
            case HiddenCodeService.Refused.WRONG_CODE -> {
                limiter.wrong(visit.address(), item.id());
                yield Attempt.refused(422, typed.isPresent() ? "m.refused.HIDDEN_CODE" : WRONG_CAP);
            }
        };
    }
}
