package com.jitrace.app.governance;

import com.jitrace.app.governance.legal.CompanyRegistrationNumber;
import com.jitrace.app.organisation.account.Invitee;
import com.jitrace.app.organisation.domainvalidation.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The form with which a brand applies for admission.
 *
 * @param legalName of the company
 * @param registrationNumber of the company, or ""
 * @param displayName the name for consumers
 * @param domain the brand's own
 * @param prefixes GS1 company prefixes, separated by blanks
 * @param contact name of the first administrator
 * @param login the first administrator's sign-in name
 * @param codes number of codes
 */
public record BrandApplicationForm(
        String legalName,
        String registrationNumber,
        String displayName,
        String domain,
        String prefixes,
        String contact,
        String login,
        long codes) {
    public static final long CODES_MAX = 1_000_000_000L;
    private static final int LEGAL_NAME_CHARACTERS_MAX = 200;
    private static final int CONTACT_CHARACTERS_MAX = 120;
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N} .,&'’()-]{1,119}");
    private static final Pattern PREFIXES = Pattern.compile("[0-9]{4,12}( [0-9]{4,12}){0,9}");

    public BrandApplicationForm {
        legalName = legalName.strip();
        registrationNumber = CompanyRegistrationNumber.tidy(registrationNumber);
        displayName = displayName.strip();
        // a bare name keeps a leading "www.", because API clients publish the validation text under the name that they
        // send
        domain = domain.contains("/") ? DomainName.in(domain) : domain.strip().toLowerCase(Locale.ROOT);
        prefixes = prefixes.strip().replaceAll("[\\s,;]+", " ");
        contact = contact.strip();
        login = login.strip();
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Keys of the texts that say what to correct. */
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        require(faults, !legalName.isEmpty() && legalName.length() <= LEGAL_NAME_CHARACTERS_MAX, "apply.legal-bad");
        CompanyRegistrationNumber.fault(registrationNumber).ifPresent(faults::add);
        require(faults, isName(displayName), "apply.name-bad");
        require(faults, domain.length() <= 240 && DomainName.isValid(domain), "apply.domain-bad");
        require(faults, arePrefixes(prefixes), "apply.prefixes-bad");
        require(faults, !contact.isEmpty() && contact.length() <= CONTACT_CHARACTERS_MAX, "apply.contact-bad");
        require(faults, Invitee.isLogin(login), "team.login-bad");
        require(faults, codes >= 1 && codes <= CODES_MAX, "apply.codes-bad");
        return faults;
    }

    private static void require(List<String> faults, boolean good, String otherwise) {
        if (!good) {
            faults.add(otherwise);
        }
    }

    /** @param prefixes separated by single blanks */
    public static boolean arePrefixes(String prefixes) {
        return PREFIXES.matcher(prefixes).matches() && !overlapsItself(prefixes);
    }

    private static boolean overlapsItself(String prefixes) {
        List<String> own = List.of(prefixes.split(" "));
        for (int i = 0; i < own.size(); i++) {
            if (overlap(own.get(i), String.join(" ", own.subList(i + 1, own.size())))) {
                return true;
            }
        }
        return false;
    }

    /** Whether two lists of prefixes, separated by blanks, have GTINs in common. A U.P.C. prefix is the GS1 prefix without its leading zero. */
    static boolean overlap(String ones, String others) {
        for (String one : ones.split(" ")) {
            for (String other : others.split(" ")) {
                if (!one.isEmpty()
                        && !other.isEmpty()
                        && (nested(one, other) || nested("0" + one, other) || nested(one, "0" + other))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean nested(String one, String other) {
        return one.startsWith(other) || other.startsWith(one);
    }
}
