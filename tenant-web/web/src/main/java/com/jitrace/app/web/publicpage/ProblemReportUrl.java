package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.report.ProblemReport;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a report: {@code /report} before the code's own address; the token of a stored report follows it.
 *
 * @param token 32 hex digits, or ""
 * @param paper whether it is the address of the report PDF
 */
record ProblemReportUrl(ItemPageAddress code, String token, boolean paper) {
    private static final String PAPER = "/evidence.pdf";
    private static final Pattern PATH = Pattern.compile("/report(/(?:01|c)/.+?)(?:/([0-9a-f]{32})(" + PAPER + ")?)?/?");

    static Optional<ProblemReportUrl> ofPath(String rawPath) {
        Matcher path = PATH.matcher(rawPath);
        if (!path.matches()) {
            return Optional.empty();
        }
        String token = Optional.ofNullable(path.group(2)).orElse("");
        boolean paper = path.group(3) != null;
        return ItemPageAddress.ofPath(path.group(1)).map(code -> new ProblemReportUrl(code, token, paper));
    }

    /** The code that the report is about. */
    ProblemReport.Subject subject(String seen) {
        return new ProblemReport.Subject(code.gtin().orElse(""), code.serial(), seen);
    }

    /** The address without the token. */
    String path() {
        return "/report" + code.path();
    }

    /** The address of the status page, for the consumer who has the token. */
    String statusPath() {
        return path() + "/" + token;
    }

    String paperPath() {
        return statusPath() + PAPER;
    }
}
