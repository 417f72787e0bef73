package com.jitrace.app.goods.adoption;

/**
 * A brand's permission to adopt the serials of one product from EPCIS events and from its makers.
 *
 * @param partnerSerialsMax of all partners together, since the first
 * @param grantedBy the account in whose name their codes are issued
 */
public record SerialAdoptionPermit(String gtin, boolean guessable, long partnerSerialsMax, String grantedBy) {}
