package com.jitrace.chain.entry;

/**
 * Why a batch is refused. The checks run in the numbered order: 1 form, 2 batch, 3 key, 4 signature, 5 time, 6 replay, 7 the rules for each entry;
 * the first failure decides. Clients rely on the names.
 */
public enum RefusalReason {
    /** 1: not canonical JSON, or a field that is missing, unknown or malformed, or an unknown entry type. */
    NON_CANONICAL,
    /** 1: something is too large, or there are too many of something. */
    LIMIT,
    /** 2: the batch is for another chain, or its count or root does not match the entries. */
    BAD_BATCH,
    /** 3: the author or the key is unknown, or the key is not active at this block. */
    KEY,
    /** 4: the signature does not verify. */
    SIGNATURE,
    /** 5: notAfter is before the time of the block. */
    EXPIRED,
    /** 5: notAfter is more than ten minutes after the time of the block. */
    TTL,
    /** 6: this author has already used this nonce. */
    REPLAY,
    /** 7 fields: an impossible value, such as a time outside its window or an index beyond the batch. */
    FIELD,
    /** 7 fields: the entry names something that is not on the chain. */
    UNKNOWN,
    /** 7 fields: the id, batch reference or GTIN is already in use. */
    EXISTS,
    /** 7 authorisation: fewer valid operator signatures than the threshold. */
    APPROVALS,
    /** 7 authorisation: the author is neither the brand nor named by the authorisation. */
    NOT_AUTHORISED,
    /** 7 authorisation: this authorisation, or one that it derives from, was revoked. */
    AUTH_REVOKED,
    /** 7 authorisation: this authorisation, or one that it derives from, is not in force at this block. */
    AUTH_TIME,
    /** 7 authorisation: it does not allow this act. */
    AUTH_ACT,
    /** 7 authorisation: it does not cover one of the products. */
    AUTH_PRODUCT,
    /** 7 authorisation: it does not cover the declared region, or none was declared. */
    AUTH_REGION,
    /** 7 licence: it belongs to another brand, or is not in force. */
    LICENCE,
    /** 7 licence: more codes than the licence grants. */
    LICENCE_EXCEEDED,
    /** 7 state: the goods are neither in the author's custody nor on their way to the author, as the act requires. */
    CUSTODY,
    /** 7 state: the items are not in a state that allows the act. */
    STATE,
    /** 7 state: the items, their unit, lot, batch or product are recalled. */
    RECALLED,
    /** 7 state: more of a lot than the party has, or a sum beyond the number range. */
    STOCK,
    /** 7 owner: a signature of the owner, the taker or the invite key is missing or wrong. */
    OWNER_SIGNATURE,
    /** 7 own key: the signature of the key that the brand keeps itself is missing, wrong or expired. */
    COUNTERSIGNATURE
}
