package com.jitrace.app.consumer.hiddencode;

import com.jitrace.app.consumer.campaign.VoucherService;
import com.jitrace.app.consumer.ownership.FirstOwnerClaimService;
import com.jitrace.app.consumer.ownership.HiddenCodeUseCounter;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.CodeLookup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Takes the hidden code that a buyer has scanned or typed. The caller limits wrong attempts. */
@ApplicationScoped
public class HiddenCodeService {

    public sealed interface Outcome {}

    /** The code is right. The voucher never depends on the place, or people would lie about it. */
    public record Accepted(Optional<String> voucher) implements Outcome {}

    public enum Refused implements Outcome {
        MISTYPED,
        WRONG_CODE
    }

    private final FirstOwnerClaimService firstOwnerClaimService;
    private final HiddenCodeUseCounter hiddenCodeUseCounter;
    private final UnsealingService unsealing;
    private final VoucherService vouchers;

    @Inject
    HiddenCodeService(
            FirstOwnerClaimService firstOwnerClaimService,
            HiddenCodeUseCounter hiddenCodeUseCounter,
            UnsealingService unsealing,
            VoucherService vouchers) {
        this.firstOwnerClaimService = firstOwnerClaimService;
        this.hiddenCodeUseCounter = hiddenCodeUseCounter;
        this.unsealing = unsealing;
        this.vouchers = vouchers;
    }

    /** The buyer has pressed the button. An item that others opened has a warning, and so no voucher. */
    public Outcome use(OwnableItem found, String hiddenCode, CheckLocation location, CheckVisitorData visit) {
        OwnableItem item = found.seenIn(visit.browserSecret());
        if (!isRight(item, hiddenCode)) {
            hiddenCodeUseCounter.count(item, hiddenCode, "", visit);
            return CodeLookup.looksLikeHiddenCode(hiddenCode) ? Refused.WRONG_CODE : Refused.MISTYPED;
        }
        if (item.verdict().standing().seal().watched()) {
            firstOwnerClaimService.noteIfUnreleased(item, hiddenCode);
            if (!unsealing.record(item, location, visit)) {
                return new Accepted(Optional.empty());
            }
        }
        return new Accepted(vouchers.give(item));
    }

    /** A link was only fetched, so nothing is opened. A stranger who reads the warning presses no button, so the scan itself is counted. */
    public void noteScan(OwnableItem found, String hiddenCode, CheckLocation location, CheckVisitorData visit) {
        OwnableItem item = found.seenIn(visit.browserSecret());
        if (item.verdict().isOpenedByOthersThanAt(location.area()) && isRight(item, hiddenCode)) {
            unsealing.countIfUsedAgain(item, location, visit);
        }
    }

    private boolean isRight(OwnableItem item, String hiddenCode) {
        return firstOwnerClaimService.checkHiddenCode(item, hiddenCode) instanceof OwnerRequestResult.Granted;
    }
}
