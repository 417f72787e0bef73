package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.text.Language;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a report: {@code /report} before the code's own address. The status page and the PDF of a stored report are below it.
 *
 * @param token the secret of the report's link; "" for the form
 * @param paper whether it is the address of the report PDF
 */
public record ProblemReportUrl(ItemPageAddress code, String token, boolean paper) {
    private static final String PAPER = "/evidence.pdf";
    /** The last part is {@code status}, or the secret of a link that an earlier release gave out. */
    private static final Pattern PATH =
            Pattern.compile("/report(/(?:01/.+?/21|c)/[^/]+)(/(?:status|[0-9a-f]{32}))?(" + PAPER + ")?/?");

    /** Empty also for a status page or a PDF without a secret. */
    static Optional<ProblemReportUrl> of(String rawPath, String secret) {
        Matcher path = PATH.matcher(rawPath);
        if (!path.matches()) {
            return Optional.empty();
        }
        boolean paper = path.group(3) != null;
        boolean stored = paper || path.group(2) != null;
        return ItemPageAddress.ofPath(path.group(1))
                .filter(code -> !stored || !secret.isEmpty())
                .map(code -> new ProblemReportUrl(code, stored ? secret : "", paper));
    }

    public static ProblemReportUrl ofStored(String gtin, String serial, String token) {
        return new ProblemReportUrl(new ItemPageAddress(Optional.of(gtin), serial), token, false);
    }

    /** The code that the report is about. */
    ProblemReport.Subject subject(String seen) {
        return new ProblemReport.Subject(code.gtin().orElse(""), code.serial(), seen);
    }

    /** The address of the form. */
    String path() {
        return "/report" + code.path();
    }

    public String statusLink() {
        return path() + SecretLinkPurpose.PROBLEM_REPORT.address(token);
    }

    String statusLinkIn(Language language) {
        return statusPath() + "?lang=" + language.tag() + "#" + token;
    }

    public String paperLink() {
        return paperPath() + "#" + token;
    }

    String statusPath() {
        return path() + "/status";
    }

    String paperPath() {
        return path() + PAPER;
    }
}
