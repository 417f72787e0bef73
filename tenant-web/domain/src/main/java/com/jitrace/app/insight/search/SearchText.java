package com.jitrace.app.insight.search;

import com.jitrace.app.goods.capture.Selection;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.organisation.tenancy.Sql;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a scanned or typed text may name. */
record SearchText(String text) {

    private static final Pattern NUMBERED = Pattern.compile("(?i)([0-9A-Z]{5})(/| +(?:no\\.? *)?)([0-9]{1,7})");
    private static final int REF_CHARACTERS = 5;

    SearchText {
        text = Normalizer.normalize(text, Normalizer.Form.NFKC).strip();
    }

    /** The part that is meant as an item's code. */
    String code() {
        return LabelText.of(text).serial();
    }

    /** An item by batch and number: "7F3KQ 12" counts from 1 as pages do, "7F3KQ/11" from 0 as the chain does. */
    Optional<Selection.Range> numbered() {
        Matcher item = NUMBERED.matcher(text);
        if (!item.matches()) {
            return Optional.empty();
        }
        int index = Integer.parseInt(item.group(3)) - (item.group(2).equals("/") ? 0 : 1);
        return Optional.of(new Selection.Range(item.group(1).toUpperCase(Locale.ROOT), index, index));
    }

    /** The batch, if the text is the beginning of a code. */
    String ref() {
        String code = Sql.ascii(code()).toUpperCase(Locale.ROOT);
        return code.substring(0, Math.min(code.length(), REF_CHARACTERS));
    }
}
