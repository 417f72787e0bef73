package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.report.Reporting;
import com.jitrace.app.consumer.reportpdf.CapturingVerdicts;
import com.jitrace.app.consumer.verification.Verifying;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.governance.branddomain.ServedDomains;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.IDN;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Notices a pasted or scanned link that leads to a website of neither this service nor the code's brand, and reports it. */
@ApplicationScoped
public class ForeignLinks {
    /** As a browser reads it: a backslash ends the host, and a user's name may stand before it. */
    private static final Pattern HOST = Pattern.compile(
            "(?i)(?:][a-z][0-9])?(?:https?:[/\\\\]*(?:[^/\\\\?#]*@)?|(?=[^/\\s]+\\.\\p{L}{2,}/))([^/\\\\?#:\\s]{1,253})");

    /** GS1's own resolver forwards to the address that a brand has registered there. */
    private static final String GS1 = "id.gs1.org";

    /** @param reported whether the brand has a report about it */
    public record ForeignLink(String host, boolean reported) {}

    private final BaseUrl baseUrl;
    private final ServedDomains domains;
    private final Verifying verifying;
    private final CapturingVerdicts verdicts;
    private final Reporting reporting;

    @Inject
    ForeignLinks(
            BaseUrl baseUrl,
            ServedDomains domains,
            Verifying verifying,
            CapturingVerdicts verdicts,
            Reporting reporting) {
        this.baseUrl = baseUrl;
        this.domains = domains;
        this.verifying = verifying;
        this.verdicts = verdicts;
        this.reporting = reporting;
    }

    /** Other scripts are shown in ASCII, so that a look-alike letter cannot pass for ours. */
    static Optional<String> host(String typed) {
        Matcher link = HOST.matcher(typed);
        if (!link.lookingAt()) {
            return Optional.empty();
        }
        String host = link.group(1).toLowerCase(Locale.ROOT);
        try {
            return Optional.of(IDN.toASCII(host, IDN.ALLOW_UNASSIGNED));
        } catch (IllegalArgumentException noName) {
            return Optional.of(host);
        }
    }

    /** @param mayReport whether this client is within its limit of reports */
    Optional<ForeignLink> examine(String typed, String ownHost, Language language, BooleanSupplier mayReport) {
        Optional<Address> address = Address.ofTyped(typed);
        return host(typed)
                .filter(host -> !List.of(ownHost, baseUrl.host(), GS1).contains(host)
                        && domains.find(host).isEmpty())
                .filter(host -> address.filter(code -> isOfBrand(host, code)).isEmpty())
                .map(host -> new ForeignLink(
                        host,
                        address.isPresent() && mayReport.getAsBoolean() && report(host, address.get(), language)));
    }

    private boolean isOfBrand(String host, Address code) {
        String domain = verifying
                .verifyToProve(
                        code.gtin().filter(gtin -> Code.read(code.serial()).isEmpty()),
                        code.serial(),
                        CheckLocation.NONE)
                .verdict()
                .domain();
        return !domain.isEmpty() && ("." + host).endsWith("." + domain);
    }

    private boolean report(String host, Address code, Language language) {
        CapturingVerdicts.Fixed verdict = verdicts.fix(code.gtin(), code.serial(), CheckLocation.NONE, language);
        return reporting.reportLink(
                new ReportAddress(code, "", false).subject(verdict.seen()), host, verdict.answered());
    }
}
