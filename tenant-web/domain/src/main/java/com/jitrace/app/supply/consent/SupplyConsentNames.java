package com.jitrace.app.supply.consent;

/** What a consent is about, for people. */
public record SupplyConsentNames(String product, String gtin, String sender, String customer) {
    private static final int NAME_CHARACTERS_MAX = 37;

    /** Like "Battery · Dealer → Bikes". Long names are cut, so that all three fit into the security log. */
    public String summary() {
        return cut(product) + " · " + cut(sender) + " → " + cut(customer);
    }

    private static String cut(String name) {
        int end = NAME_CHARACTERS_MAX - 1;
        return name.length() <= NAME_CHARACTERS_MAX
                ? name
                : name.substring(0, Character.isHighSurrogate(name.charAt(end - 1)) ? end - 1 : end) + "…";
    }
}
