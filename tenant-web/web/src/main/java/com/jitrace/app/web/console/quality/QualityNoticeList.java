package com.jitrace.app.web.console.quality;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.quality.ComplaintAssignment;
import com.jitrace.app.supply.quality.ComplaintService;
import com.jitrace.app.supply.quality.QualityClaimService;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.QualityNoticeViewService;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists quality notices, with the answers of suppliers. */
@Named
@RequestScoped
public class QualityNoticeList {
    private final QualityNoticeViewService qualityNoticeViewService;
    private final QualityClaimService qualityClaimService;
    private final DisplayNameLookup displayNameLookup;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<Row> rows;
    private final ComplaintService complaintService;

    @Inject
    QualityNoticeList(
            QualityNoticeViewService qualityNoticeViewService,
            QualityClaimService qualityClaimService,
            DisplayNameLookup displayNameLookup,
            CurrentUser user,
            ConsolePageContext consolePageContext,
            ComplaintService complaintService) {
        this.complaintService = complaintService;
        this.qualityNoticeViewService = qualityNoticeViewService;
        this.qualityClaimService = qualityClaimService;
        this.displayNameLookup = displayNameLookup;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    public record Row(
            String id,
            String about,
            String severity,
            String from,
            String when,
            String state,
            ComplaintAssignment assignment,
            List<String> answers) {}

    public List<Row> rows() {
        if (rows == null) {
            List<QualityNotice> notices = qualityNoticeViewService.all();
            Map<String, List<QualityClaimService.Standing>> standings =
                    isOfBrand() ? qualityClaimService.standings() : Map.of();
            Map<String, ComplaintAssignment> assignments = isOfBrand()
                    ? complaintService.listAssignments(
                            notices.stream().map(QualityNotice::id).toList())
                    : Map.of();
            rows = notices.stream()
                    .map(notice -> row(
                            notice,
                            assignments.getOrDefault(notice.id(), ComplaintAssignment.NONE),
                            standings.getOrDefault(notice.id(), List.of())))
                    .toList();
        }
        return rows;
    }

    public boolean isOfBrand() {
        return Stream.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR).anyMatch(user.required()::has);
    }

    private Row row(
            QualityNotice notice, ComplaintAssignment assignment, List<QualityClaimService.Standing> standings) {
        return new Row(
                notice.id(),
                notice.about(),
                consolePageContext.say("quality.severity." + notice.finding().severity()),
                notice.fromParty().isEmpty() ? notice.writtenByName() : displayNameLookup.party(notice.fromParty()),
                consolePageContext.minute(notice.enteredAt()),
                consolePageContext.say(QualityNoticePage.stateKey(notice, qualityNoticeViewService.readRecall(notice))),
                assignment,
                standings.stream()
                        .map(one -> one.supplier() + ": " + consolePageContext.say("quality.claim." + one.state()))
                        .toList());
    }
}
