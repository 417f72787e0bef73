package com.jitrace.app.web.rest.purchasing;

import com.jitrace.app.supply.purchasing.PartOrder;
import com.jitrace.app.web.rest.RequestValidation;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** The id of an order in addresses: its key in Base64, because the manufacturer's number may contain slashes. */
final class PartOrderId {
    private PartOrderId() {}

    static String of(PartOrder.Key key) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(key.written().getBytes(StandardCharsets.UTF_8));
    }

    /** Answers 404 for a text that is no id. */
    static PartOrder.Key key(String id) {
        try {
            return PartOrder.Key.read(new String(Base64.getUrlDecoder().decode(id), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException notBase64) {
            throw RequestValidation.notFound();
        }
    }
}
