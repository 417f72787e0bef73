package com.jitrace.app.governance.tier;

import com.jitrace.app.geo.AreaListInput;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Language;
import java.text.Normalizer;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A partner to be admitted, as it was typed.
 *
 * @param login the sign-in name of its first account; "" for a partner that is only listed
 * @param reference of an organisation that is here already, in place of name and login; or ""
 * @param kind a word for its {@link AuthorisationPreset}
 * @param places countries, regions, cities and counties by name or code, or "*"; "" gives a distributor's partner all of the distributor's
 * @param days for which it is authorised; a distributor's partner at most as long as the distributor
 * @param admitsOthers whether it may admit partners of its own
 * @param details only a brand gives them
 */
public record PartnerForm(
        String name,
        String login,
        String reference,
        String kind,
        String places,
        int days,
        boolean admitsOthers,
        PartnerDetails details) {
    public static final int USUAL_DAYS = 365;
    static final int DAYS_MAX = 3_650;
    private static final int MARKET_CHARACTERS_MAX = 100;

    public PartnerForm {
        name = tidyName(name);
        login = login.strip();
        reference = reference.strip();
    }

    public PartnerForm(
            String name, String login, String reference, String kind, String places, int days, boolean admitsOthers) {
        this(name, login, reference, kind, places, days, admitsOthers, PartnerDetails.NONE);
    }

    static String tidyName(String typed) {
        return Normalizer.normalize(typed, Normalizer.Form.NFC)
                .replaceAll("\\p{Zs}", " ")
                .strip();
    }

    /** Whether it gets no organisation. */
    boolean isListed() {
        return login.isEmpty() && reference.isEmpty();
    }

    /** For the brand's directory. A market has no name, and is called by its places. */
    String shownName() {
        if (!name.isEmpty() || !isListed()) {
            return name;
        }
        String market = AreaListInput.read(places).codes().stream()
                .sorted()
                .map(area -> Regions.shortName(area, Language.ENGLISH))
                .collect(Collectors.joining(", "));
        return market.substring(0, Math.min(market.length(), MARKET_CHARACTERS_MAX))
                .strip();
    }

    Optional<FieldFault> faultOfDays() {
        return days < 1 || days > DAYS_MAX
                ? Optional.of(FieldFault.of("days", "tiers.days-bad", DAYS_MAX))
                : Optional.empty();
    }

    boolean isWorkshop() {
        return AuthorisationPreset.named(kind).equals(Optional.of(AuthorisationPreset.WORKSHOP));
    }
}
