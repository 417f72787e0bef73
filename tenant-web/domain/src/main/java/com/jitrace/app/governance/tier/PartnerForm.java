package com.jitrace.app.governance.tier;

import java.text.Normalizer;
import java.util.Optional;

/**
 * A partner to be admitted, as it was typed.
 *
 * @param login the sign-in name of its first account
 * @param reference of an organisation that is here already, in place of name and login; or ""
 * @param kind a word for its {@link Preset}
 * @param places countries, regions, cities and counties by name or code, or "*"; "" gives a distributor's partner all of the distributor's
 * @param days for which it is authorised; a distributor's partner at most as long as the distributor
 * @param admitsOthers whether it may admit partners of its own
 */
public record PartnerForm(
        String name, String login, String reference, String kind, String places, int days, boolean admitsOthers) {
    public static final int USUAL_DAYS = 365;
    static final int DAYS_MAX = 3_650;

    public PartnerForm {
        name = Normalizer.normalize(name, Normalizer.Form.NFC)
                .replaceAll("\\p{Zs}", " ")
                .strip();
        login = login.strip();
        reference = reference.strip();
    }

    boolean isWorkshop() {
        return Preset.named(kind).equals(Optional.of(Preset.WORKSHOP));
    }
}
