package com.jitrace.app.web.security;

import com.jitrace.app.exchange.epcis.format.LimitedEpcisDocumentStream;
import com.jitrace.app.organisation.account.ApiKeyScope;
import java.util.regex.Pattern;

/** What the security filter must know of the paths of EPCIS, which are not among the REST operations. */
final class EpcisPaths {
    private static final Pattern CAPTURE = Pattern.compile("/epcis(/|/capture(/[^/]*){0,2})?");

    private EpcisPaths() {}

    static boolean contains(String path) {
        return path.equals("/epcis") || path.startsWith("/epcis/");
    }

    /** Events list codes, so the key of a till or of a report reads none. */
    static ApiKeyScope scope(HttpRequestGuardInput asked) {
        boolean captures =
                CAPTURE.matcher(asked.path()).matches() || (asked.path().equals("/epcis/events") && !asked.reads());
        return captures ? ApiKeyScope.CAPTURE : ApiKeyScope.EXCHANGE;
    }

    static long bodyBytesMax(String path) {
        if (path.startsWith("/epcis/capture")) {
            return LimitedEpcisDocumentStream.DOCUMENT_BYTES_MAX;
        }
        return path.startsWith("/epcis/events")
                ? LimitedEpcisDocumentStream.EVENT_BYTES_MAX
                : RequestBodySizeRule.DEFAULT_BYTES_MAX;
    }
}
