package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.campaign.VoucherService;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.web.security.address.ClientAddress;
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

    /**
     * What became of the form.
     *
     * @param voucher or ""
     * @param refusal the key of its text, or ""
     */
    public record Attempt(int status, String voucher, String refusal) {
        static final Attempt NONE = new Attempt(200, "", "");
    }

    private final VoucherService vouchers;
    private final HiddenCodeLimiter limiter;

    @Inject
    HiddenCodeForm(VoucherService vouchers, HiddenCodeLimiter limiter) {
        this.vouchers = vouchers;
        this.limiter = limiter;
    }

    Attempt submit(OwnableItem item, HttpServletRequest request) {
        String from = ClientAddress.of(request);
        if (limiter.ask(from, item.id(), "") != CodeGuessLimiter.Price.FREE) {
            return new Attempt(429, "", "voucher.wait");
        }
        Optional<String> hiddenCode = Optional.ofNullable(request.getParameter("inner"))
                .map(typed -> typed.length() <= TYPED_CHARACTERS_MAX ? typed : "")
                .or(() -> HiddenCodeCookies.scanned(request, item.verdict().code())
                        .map(SecretText::reveal));
        if (hiddenCode.isEmpty()) {
            // the scan is too long ago, so the form asks for the characters
            return Attempt.NONE;
        }
        return switch (vouchers.give(item, hiddenCode.get(), ItemServlet.visit(request))) {
            case VoucherService.Given given -> new Attempt(200, given.voucher(), "");
            case VoucherService.NotGiven not -> {
                if (not == VoucherService.NotGiven.WRONG_CODE) {
                    limiter.wrong(from, item.id());
                }
                yield new Attempt(422, "", not.textKey());
            }
        };
    }
}
