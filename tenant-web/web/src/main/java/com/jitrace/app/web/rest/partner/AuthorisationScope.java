package com.jitrace.app.web.rest.partner;

import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The fields with which a request says what a party may do, with what, where and when. */
public interface AuthorisationScope {
    /** The largest whole number that a signed entry can hold. */
    long TIME_MAX = 9_007_199_254_740_991L;

    @Schema(description = "Like receive, ship, sell, return or commission; authorise allows delegations")
    List<String> acts();

    @Schema(description = "Ids of products, or only *")
    List<String> products();

    @Schema(description = "ISO 3166-2 regions or ISO 3166-1 countries, or only *")
    List<String> regions();

    @Schema(description = "The first moment, in milliseconds since 1970")
    long from();

    @Schema(description = "The last moment, in milliseconds since 1970")
    long until();

    /** Refuses an act that does not exist. */
    default Set<AuthorisableAct> knownActs() {
        Set<AuthorisableAct> known = new HashSet<>();
        for (String act : acts()) {
            try {
                known.add(AuthorisableAct.valueOf(act.toUpperCase(Locale.ROOT)));
            } catch (IllegalArgumentException e) {
                throw RequestValidation.refuse(
                        "ACT", "There is no act \"" + act + "\"; usual ones are receive, ship, sell and return.");
            }
        }
        return known;
    }
}
