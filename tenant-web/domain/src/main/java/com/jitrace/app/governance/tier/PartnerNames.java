package com.jitrace.app.governance.tier;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.geo.TypedAreas;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Spelling;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/**
 * The names of a new partner. One without a sign-in name has asked for nothing, so it must not occupy its name on the platform: several brands can
 * ship to the same distributor.
 *
 * @param shown in the brand's directory; for a market without a name, its places
 * @param organisation on the platform
 * @param login of its first account, which nobody can open without a link
 */
record PartnerNames(String shown, String organisation, String login) {
    private static final int SHOWN_CHARACTERS_MAX = 100;
    private static final int SUFFIX_DIGITS = 8;

    static PartnerNames of(OrganisationId brand, PartnerForm form) {
        if (!form.login().isEmpty()) {
            return new PartnerNames(form.name(), form.name(), form.login());
        }
        String name = form.name().isEmpty()
                ? TypedAreas.read(form.places()).codes().stream()
                        .sorted()
                        .map(area -> Regions.shortName(area, Language.ENGLISH))
                        .collect(Collectors.joining(", "))
                : form.name();
        String shown =
                name.substring(0, Math.min(name.length(), SHOWN_CHARACTERS_MAX)).strip();
        String suffix = Hash.over((brand.value() + Spelling.fold(shown)).getBytes(StandardCharsets.UTF_8))
                .hex()
                .substring(0, SUFFIX_DIGITS);
        return new PartnerNames(shown, shown.isEmpty() ? "" : shown + " " + suffix, "partner-" + suffix);
    }
}
