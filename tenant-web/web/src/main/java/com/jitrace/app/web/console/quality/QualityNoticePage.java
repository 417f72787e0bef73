package com.jitrace.app.web.console.quality;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.QualityNoticeGoods;
import com.jitrace.app.supply.quality.QualityNoticeRecallState;
import com.jitrace.app.supply.quality.QualityNoticeViewService;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.trace.FaultImpactWording;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows one quality notice with the goods concerned, the steps taken and the possible ones. */
@Named
@RequestScoped
public class QualityNoticePage {
    private final QualityNoticeViewService qualityNoticeViewService;
    private final FaultImpactWording faultImpactWording;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private final DisplayNameLookup displayNameLookup;
    private @Nullable Optional<QualityNoticeViewService.View> view;

    @Inject
    QualityNoticePage(
            QualityNoticeViewService qualityNoticeViewService,
            FaultImpactWording faultImpactWording,
            CurrentUser user,
            ConsolePageContext consolePageContext,
            DisplayNameLookup displayNameLookup) {
        this.qualityNoticeViewService = qualityNoticeViewService;
        this.faultImpactWording = faultImpactWording;
        this.user = user;
        this.consolePageContext = consolePageContext;
        this.displayNameLookup = displayNameLookup;
    }

    public record Step(String what, String by, String when, String words) {}

    /** A manufacturer and when it received the notice. */
    public record Told(String manufacturer, String when) {}

    public String id() {
        return consolePageContext.parameter("id");
    }

    private Optional<QualityNoticeViewService.View> view() {
        if (view == null) {
            view = qualityNoticeViewService.find(id());
        }
        return view;
    }

    QualityNotice notice() {
        return view().orElseThrow().notice();
    }

    public boolean isFound() {
        return view().isPresent();
    }

    public boolean isGiven() {
        return notice().state() == QualityNotice.State.GIVEN;
    }

    public String about() {
        return notice().about();
    }

    public String state() {
        return consolePageContext.say(stateKey(notice(), qualityNoticeViewService.readRecall(notice())));
    }

    static String stateKey(QualityNotice notice, QualityNoticeRecallState recall) {
        if (notice.endedAt() > 0 && notice.isOpen()) {
            return "quality.state.ended";
        }
        return switch (recall) {
            case NONE, WAITING -> "quality.state." + notice.state();
            case APPROVED, DECLINED -> "quality.recall." + recall;
        };
    }

    public String severity() {
        return consolePageContext.say("quality.severity." + notice().finding().severity());
    }

    public String from() {
        return notice().fromParty().isEmpty()
                ? notice().writtenByName()
                : displayNameLookup.party(notice().fromParty());
    }

    public String when() {
        return consolePageContext.minute(notice().writtenAt());
    }

    public String words() {
        return StandardHoldReasons.translated(notice().finding().words(), consolePageContext.text());
    }

    public String todo() {
        return StandardHoldReasons.translated(notice().finding().remedy(), consolePageContext.text());
    }

    public List<String> items() {
        return view().orElseThrow().goods().items().stream()
                .limit(QualityNoticeGoods.STRETCHES_MAX)
                .map(ItemNumberRange::name)
                .toList();
    }

    public boolean hasMoreItems() {
        return view().orElseThrow().goods().items().size() > QualityNoticeGoods.STRETCHES_MAX;
    }

    public List<FaultImpactWording.Line> lines() {
        if (isGiven()) {
            return List.of();
        }
        long named = view().orElseThrow().goods().items().stream()
                .mapToLong(ItemNumberRange::count)
                .sum();
        return Stream.concat(
                        Stream.of(new FaultImpactWording.Line(consolePageContext.say("trace.reach.named"), named)),
                        faultImpactWording.of(qualityNoticeViewService.reach(view().orElseThrow())).stream())
                .toList();
    }

    public List<Step> steps() {
        return view().orElseThrow().steps().stream()
                .map(step -> new Step(
                        consolePageContext.say("quality.step." + step.state()),
                        step.byName(),
                        consolePageContext.minute(step.doneAt()),
                        step.words()))
                .toList();
    }

    public List<Told> told() {
        return view().orElseThrow().told().stream()
                .map(one -> new Told(
                        one.manufacturer(),
                        one.toldAt() == 0
                                ? consolePageContext.say("quality.not-told")
                                : consolePageContext.minute(one.toldAt())))
                .toList();
    }

    public boolean isHoldable() {
        return notice().isHoldable() && isStaff();
    }

    public boolean isRecallable() {
        return isClosable() && qualityNoticeViewService.readRecall(notice()).canBeAsked();
    }

    public boolean isClosable() {
        return notice().isOpen() && isAdmin();
    }

    /** Whether the user may hold goods and send claims. */
    public boolean isStaff() {
        return isAdmin() || user.required().has(Role.BRAND_USER);
    }

    boolean isAdmin() {
        return user.required().has(Role.BRAND_ADMIN);
    }
}
