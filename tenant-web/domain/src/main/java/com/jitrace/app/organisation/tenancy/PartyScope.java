package com.jitrace.app.organisation.tenancy;

/**
 * Which of an organisation's parties a look-up finds. A party stays for ever, and any brand can create one by an offer, so a party alone proves no
 * partnership. Each scope includes a brand's own party.
 */
public enum PartyScope {
    /** Partnerships that were accepted and have not ended. */
    ACTIVE,
    /** For work that the partner itself chooses to do for one brand, because its first record accepts an offer. */
    ACTIVE_OR_OFFERED,
    /** For what outlasts a partnership, such as notices and recalls. An offer that was never accepted does not count. */
    ACTIVE_OR_FORMER,
    /** For reading goods and records that the partner names or has. It gives the brand no right. */
    NOT_DECLINED,
    /** Only for admitting partners and listing partnerships; {@code PartyScopeTest} names the callers. */
    ANY
}
