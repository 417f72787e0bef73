package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.reportpdf.VerdictSnapshotService;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.governance.branddomain.ServedDomainCache;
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
public class ForeignLinkDetector {
    /** As a browser reads it: a backslash ends the host, and a user's name may stand before it. */
    private static final Pattern HOST = Pattern.compile(
            "(?i)(?:][a-z][0-9])?(?:https?:[/\\\\]*(?:[^/\\\\?#]*@)?|(?=[^/\\s]+\\.\\p{L}{2,}/))([^/\\\\?#:\\s]{1,253})");

    /** GS1's own resolver forwards to the address that a brand has registered there. */
    private static final String GS1 = "id.gs1.org";

    /** @param reported whether the brand has a report about it */
    public record ForeignLink(String host, boolean reported) {}

    private final BaseUrl baseUrl;
    private final ServedDomainCache servedDomainCache;
    private final VerdictService verdictService;
    private final VerdictSnapshotService verdictSnapshotService;
    private final ProblemReportService problemReportService;

    @Inject
    ForeignLinkDetector(
            BaseUrl baseUrl,
            ServedDomainCache servedDomainCache,
            VerdictService verdictService,
            VerdictSnapshotService verdictSnapshotService,
            ProblemReportService problemReportService) {
        this.baseUrl = baseUrl;
        this.servedDomainCache = servedDomainCache;
        this.verdictService = verdictService;
        this.verdictSnapshotService = verdictSnapshotService;
        this.problemReportService = problemReportService;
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
        Optional<ItemPageAddress> address = ItemPageAddress.ofTyped(typed);
        return host(typed)
                .filter(host -> !List.of(ownHost, baseUrl.host(), GS1).contains(host)
                        && servedDomainCache.find(host).isEmpty())
                .filter(host -> address.filter(code -> isOfBrand(host, code)).isEmpty())
                .map(host -> new ForeignLink(
                        host,
                        address.isPresent() && mayReport.getAsBoolean() && report(host, address.get(), language)));
    }

    private boolean isOfBrand(String host, ItemPageAddress code) {
        String domain = verdictService
                .verifyToProve(
                        code.gtin().filter(gtin -> Code.read(code.serial()).isEmpty()),
                        code.serial(),
                        CheckLocation.NONE)
                .verdict()
                .domain();
        return !domain.isEmpty() && ("." + host).endsWith("." + domain);
    }

    private boolean report(String host, ItemPageAddress code, Language language) {
        VerdictSnapshotService.Fixed verdict =
                verdictSnapshotService.fix(code.gtin(), code.serial(), CheckLocation.NONE, language);
        return problemReportService.reportLink(
                new ProblemReportUrl(code, "", false).subject(verdict.seen()), host, verdict.answered());
    }
}
