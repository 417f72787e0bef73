package com.jitrace.app.channel.evidence;

import com.jitrace.app.channel.casefacts.AlertCaseItems;
import com.jitrace.app.channel.casefacts.DailyCheckCount;
import com.jitrace.app.consumer.report.ReportWithAttachments;
import com.jitrace.app.text.ItemNumberRange;
import java.util.List;

/**
 * The facts of a case that its PDF prints, read in one transaction.
 *
 * @param seen the items whose proofs are attached
 * @param territory in words, or ""
 * @param validators how many keep the chain now
 */
record EvidenceFacts(
        AlertCaseItems items,
        List<DailyCheckCount> checks,
        List<ItemNumberRange> seen,
        List<ReportWithAttachments> reports,
        String territory,
        int validators) {}
