package com.jitrace.app.consumer.ownership;

/** Why an owner's request changed nothing. The text {@code m.refused.<name>} says what to do. */
public enum OwnerRequestRefusalReason {
    UNKNOWN_CODE,
    NOT_FOR_SALE,
    BRAND_RETIRED,
    SECOND_OPERATOR,
    HIDDEN_CODE,
    ALREADY_OWNED,
    NO_OWNER,
    SIGNATURE,
    PLACE,
    DAY,
    WORDS,
    TIME,
    STOLEN,
    NOTHING_TO_DO,
    ACT_WAITING,
    TOO_OFTEN,
    PUSH_ADDRESS,
    MAIL_ADDRESS,
    MAIL_OFF,
    MAIL_TOO_OFTEN,
    MAIL_LINK,
    OFFER_ENDED,
    OFFER_TAKEN,
    PRESENT_OPEN,
    RECOVERY_RUNNING,
    RECOVERY_NOT_DUE,
    CONTRADICTS_RECORD,
    CODE_KNOWN,
    RECEIPT_NEEDED,
    RECEIPT_ENDED,
    NOT_JUST_SOLD,
    HIDDEN_CODE_NEEDED,
    RULES_TOO_OLD;

    public <T> OwnerRequestResult<T> answer() {
        return new OwnerRequestResult.Refused<>(this);
    }
}
