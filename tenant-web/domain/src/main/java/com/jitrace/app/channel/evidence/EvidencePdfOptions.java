package com.jitrace.app.channel.evidence;

import com.jitrace.app.text.Language;
import java.util.List;

/**
 * What the brand puts into a case's PDF beside the facts.
 *
 * @param notes whether it has the internal notes
 * @param photos hashes of the case's photos
 * @param reports ids of the case's reports, of which the newest {@link #REPORTS_MAX} are printed
 */
public record EvidencePdfOptions(Language language, boolean notes, List<String> photos, List<String> reports) {
    public static final int REPORTS_MAX = 10;

    public EvidencePdfOptions {
        photos = List.copyOf(photos);
        reports = List.copyOf(reports);
    }
}
