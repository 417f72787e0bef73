package com.jitrace.app.goods.label;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.HiddenCodeUrl;
import com.jitrace.app.label.Gs1Data;
import com.jitrace.app.label.LabelLogo;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What all labels of a run say.
 *
 * @param packLines from the brand's industry packs
 */
public record LabelCommonData(
        String brand,
        Optional<LabelLogo> logo,
        String product,
        String gtin,
        PrintedLot lot,
        List<String> packLines,
        BaseUrl base) {
    /** Proxies may refuse or rewrite a path with other characters. */
    private static final Pattern LOT_IN_LINK = Pattern.compile("[A-Za-z0-9]+([._-][A-Za-z0-9]+)*");

    Gs1Data elements(String code) {
        return Gs1Data.of("01", gtin).and(lot.elements()).and("21", code);
    }

    /** What the label's QR code holds. */
    String symbolLink(Symbology symbol, LabelItemData item) {
        return symbol == Symbology.QR_HIDDEN
                ? HiddenCodeUrl.of(base, item.code(), item.hiddenCode())
                : link(symbol, item.code());
    }

    String link(Symbology symbol, String code) {
        if (symbol == Symbology.QR_SHORT) {
            return base.value() + "/c/" + code;
        }
        return base.value() + "/01/" + gtin + (LOT_IN_LINK.matcher(lot.name()).matches() ? "/10/" + lot.name() : "")
                + "/21/" + code
                + lot.dayElement()
                        .map(day -> "?" + day.identifier() + "=" + day.value())
                        .orElse("");
    }
}
