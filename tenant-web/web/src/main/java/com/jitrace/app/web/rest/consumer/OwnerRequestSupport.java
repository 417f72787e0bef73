package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.GuessProofOfWork;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;

/** What the resources for owners share: the item of the address, and answers. Owners sign their requests and have no account. */
@Dependent
class OwnerRequestSupport {
    private static final int UNPROCESSABLE = 422;
    private static final int TOO_MANY = 429;

    private final OwnableItemFinder ownableItemFinder;
    private final GuessProofOfWork guessProofOfWork;

    @Inject
    OwnerRequestSupport(OwnableItemFinder ownableItemFinder, GuessProofOfWork guessProofOfWork) {
        this.ownableItemFinder = ownableItemFinder;
        this.guessProofOfWork = guessProofOfWork;
    }

    OwnableItem item(ItemPathParameters address) {
        return ownableItemFinder
                .find(address.serial())
                .filter(item -> address.namedGtin()
                        .map(item.issued().gtin().value()::equals)
                        .orElse(true))
                .orElseThrow(() -> {
                    guessProofOfWork.unknownCode(address.serial());
                    return refusal(OwnerRequestRefusalReason.UNKNOWN_CODE);
                });
    }

    /** The value; throws the refusal. */
    static <T> T granted(OwnerRequestResult<T> answer) {
        return switch (answer) {
            case OwnerRequestResult.Granted<T> granted -> granted.value();
            case OwnerRequestResult.Refused<T> refused -> throw refusal(refused.reason());
        };
    }

    /** 202 with the owner sequence that the item has once the act is final. */
    static Response waiting(OwnerRequestResult<Long> answer) {
        return Response.accepted(new OwnerActAcceptedResponse(granted(answer))).build();
    }

    static void unlessTooSoon(long waitSeconds) {
        if (waitSeconds > 0) {
            throw new WebApplicationException(Response.fromResponse(RestExceptionMapper.response(Problem.of(TOO_MANY)))
                    .header("Retry-After", waitSeconds)
                    .build());
        }
    }

    private static WebApplicationException refusal(OwnerRequestRefusalReason reason) {
        return new WebApplicationException(RestExceptionMapper.response(new Problem(
                UNPROCESSABLE,
                reason.name(),
                "Nothing was changed",
                Texts.in(Language.ENGLISH).say("m.refused." + reason))));
    }
}
