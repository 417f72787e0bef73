package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItems;
import com.jitrace.app.consumer.ownership.OwnerAnswer;
import com.jitrace.app.consumer.ownership.OwnerRefusal;
import com.jitrace.app.consumer.ownership.OwnerRequest;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestProblems;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

/** What the resources for owners share: the item of the address, and answers. Owners sign their requests and have no account. */
@Dependent
class OwnerCalls {
    private static final int UNPROCESSABLE = 422;
    private static final int TOO_MANY = 429;

    private final OwnableItems items;
    private final GuessPrices guesses;

    @Inject
    OwnerCalls(OwnableItems items, GuessPrices guesses) {
        this.items = items;
        this.guesses = guesses;
    }

    OwnableItem item(UriInfo address) {
        String gtin = address.getPathParameters().getFirst("gtin");
        String serial = address.getPathParameters().getFirst("serial");
        return items.find(serial)
                .filter(item -> gtin.equals(ItemsResource.NO_GTIN)
                        || gtin.equals(item.issued().gtin().value()))
                .orElseThrow(() -> {
                    guesses.unknownCode(serial);
                    return refusal(OwnerRefusal.UNKNOWN_CODE);
                });
    }

    static OwnerRequest signed(JsonObject request) {
        return new OwnerRequest(
                Requests.text(request, "for"),
                Requests.longWhole(request, "notAfter", Long.MAX_VALUE),
                Requests.text(request, "sig"));
    }

    /** The value; throws the refusal. */
    static <T> T granted(OwnerAnswer<T> answer) {
        return switch (answer) {
            case OwnerAnswer.Granted<T> granted -> granted.value();
            case OwnerAnswer.Refused<T> refused -> throw refusal(refused.reason());
        };
    }

    /** 202 with the owner sequence that the item has once the act is final. */
    static Response waiting(OwnerAnswer<Long> answer) {
        return Response.accepted(JsonFactory.object()
                        .add("sequence", granted(answer).longValue())
                        .build())
                .build();
    }

    static void unlessTooSoon(long waitSeconds) {
        if (waitSeconds > 0) {
            throw new WebApplicationException(Response.fromResponse(RestProblems.response(Problem.of(TOO_MANY)))
                    .header("Retry-After", waitSeconds)
                    .build());
        }
    }

    private static WebApplicationException refusal(OwnerRefusal reason) {
        return new WebApplicationException(RestProblems.response(new Problem(
                UNPROCESSABLE,
                reason.name(),
                "Nothing was changed",
                Texts.in(Language.ENGLISH).say("m.refused." + reason))));
    }
}
