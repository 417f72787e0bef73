package com.jitrace.app.web.console.site;

import com.google.zxing.WriterException;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.ownership.PurchaseReceiptCodeService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.QrPicture;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the buyer at the till the QR code with which they register the item. */
@Named
@RequestScoped
public class ReceiptCodeBean {
    private final PurchaseReceiptCodeService purchaseReceiptCodeService;
    private final ConsolePageContext consolePageContext;
    private String code = "";
    private String hiddenCode = "";
    private List<QrPicture> pictures = List.of();

    @Inject
    ReceiptCodeBean(PurchaseReceiptCodeService purchaseReceiptCodeService, ConsolePageContext consolePageContext) {
        this.purchaseReceiptCodeService = purchaseReceiptCodeService;
        this.consolePageContext = consolePageContext;
    }

    /** Stays on the page, so that the secret is in no address. */
    public void issue() throws WriterException {
        String scanned = code;
        code = "";
        switch (purchaseReceiptCodeService.issue(scanned, hiddenCode)) {
            case OwnerRequestResult.Granted<PurchaseReceiptCodeService.ReceiptCode> issued ->
                pictures = List.of(QrPicture.of(issued.value().url().reveal()));
            case OwnerRequestResult.Refused<PurchaseReceiptCodeService.ReceiptCode> refused -> {
                consolePageContext.refuse(consolePageContext.say("m.refused." + refused.reason()));
                if (refused.reason() == OwnerRequestRefusalReason.HIDDEN_CODE_NEEDED
                        || refused.reason() == OwnerRequestRefusalReason.HIDDEN_CODE) {
                    // a scanner would send the form again before the hidden code is typed
                    code = scanned;
                }
            }
        }
        hiddenCode = "";
    }

    /** The code that was just issued, or none. */
    public List<QrPicture> pictures() {
        return pictures;
    }

    public String getHiddenCode() {
        return hiddenCode;
    }

    public void setHiddenCode(@Nullable String hiddenCode) {
        this.hiddenCode = hiddenCode == null ? "" : hiddenCode;
    }

    public String getCode() {
        return code;
    }

    public void setCode(@Nullable String code) {
        this.code = code == null ? "" : code;
    }
}
