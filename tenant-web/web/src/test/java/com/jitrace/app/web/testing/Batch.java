package com.jitrace.app.web.testing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;

/** The issued codes of one order, and what a consumer is told about their items. */
public record Batch(String ref, String product, String gtin, List<String> codes) {
    /** Well-formed, and never issued. */
    public static final String UNKNOWN_CODE =
            Code.withCheck("ZZZZZ00000000000000").value();

    public String code(int index) {
        return codes.get(index);
    }

    /** The code with one wrong symbol, which does not happen to look like a scanner with another keyboard. */
    public String mistyped(int index) {
        String code = code(index);
        return IntStream.rangeClosed(0, 9)
                .mapToObj(digit -> code.substring(0, 9) + digit + code.substring(10))
                .filter(typed -> !typed.equals(code) && !ScannedLabelText.suggestsOtherKeyboard(typed))
                .findFirst()
                .orElseThrow();
    }

    /** Names these items in a request. */
    public Body items(int first, int last) {
        return Body.of("batch", ref).and("first", first).and("last", last);
    }

    public Body all() {
        return items(0, codes.size() - 1);
    }

    public JsonObject verdict(int index) {
        return ApiClient.VISITOR.read("items/" + gtin + "/" + code(index));
    }

    public String state(int index) {
        return verdict(index).getString("state");
    }

    /** The acts of the item's journey, oldest first. */
    public List<String> acts(int index) {
        return Reply.rows(verdict(index), "journey").stream()
                .map(step -> step.getString("act"))
                .toList();
    }
}
