package com.jitrace.app.web.console.consumer;

import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportAnswerMailTask;
import com.jitrace.app.consumer.report.ProblemReportFilter;
import com.jitrace.app.consumer.report.ProblemReportHandlingService;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportStatus;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.console.insight.FilterOption;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Consumers' reports: the list, one report with its photos, and the answer. */
@Named
@RequestScoped
public class ProblemReportsPage {
    private final ProblemReportHandlingService problemReportHandlingService;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;
    private final ProblemReportAnswerMailTask answerMailTask;
    private String commonAnswer = "";
    private @Nullable Optional<ProblemReport> chosen;
    private @Nullable String answer;

    @Inject
    ProblemReportsPage(
            ProblemReportHandlingService problemReportHandlingService,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            Clock clock,
            ProblemReportAnswerMailTask answerMailTask) {
        this.answerMailTask = answerMailTask;
        this.pageAddress = pageAddress;
        this.clock = clock;
        this.problemReportHandlingService = problemReportHandlingService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    public record Row(
            String id,
            String reference,
            String kind,
            String summary,
            String where,
            String code,
            long at,
            String status,
            String colour,
            boolean closed) {}

    public DatabasePagedListSource<Row> rows() {
        return query -> problemReportHandlingService.page(filter(), query).map(this::row);
    }

    private ProblemReportFilter filter() {
        return new ProblemReportFilter(
                pageAddress.text("state"),
                pageAddress.text("kind"),
                new ProductId(pageAddress.text("product")),
                pageAddress.text("q"));
    }

    public List<FilterOption> statuses() {
        return Stream.of(ProblemReportStatus.values())
                .map(one -> new FilterOption(one.name(), consolePageContext.say("report.status." + one)))
                .toList();
    }

    public List<FilterOption> kinds() {
        return Stream.of(ProblemReportKind.values())
                .map(one -> new FilterOption(one.name(), consolePageContext.say("reports.kind." + one)))
                .toList();
    }

    /** When the user saw the list. "All" does not close reports that came later. */
    public long shownAt() {
        return pageAddress.number("until", clock.millis());
    }

    /** Closes the ticked reports, or all that fit the filter. */
    public @Nullable String closeChosen() {
        List<String> ids = pageAddress.text("all").isEmpty()
                ? pageAddress.texts("report")
                : problemReportHandlingService.unclosed(filter(), shownAt());
        if (ids.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("reports.none-chosen"));
        }
        OptionalInt closed = problemReportHandlingService.close(ids, commonAnswer);
        return closed.isPresent()
                ? consolePageContext.go("reports", "reports.closed-many", closed.getAsInt())
                : consolePageContext.refuse(consolePageContext.say(
                        "reports.answer-needed", ProblemReportHandlingService.ANSWER_CHARACTERS_MAX));
    }

    public String getCommonAnswer() {
        return commonAnswer;
    }

    public void setCommonAnswer(@Nullable String commonAnswer) {
        this.commonAnswer = commonAnswer == null ? "" : commonAnswer;
    }

    private Row row(ProblemReport report) {
        String colour = switch (report.status()) {
            case NEW -> "refused";
            case OPEN -> "waiting";
            case CLOSED -> "final";
        };
        return new Row(
                report.id(),
                report.reference(),
                consolePageContext.say("report.kind." + report.words().kind()),
                consolePageContext.say("reports.kind." + report.words().kind()),
                report.words().whereIn(consolePageContext.text().language()),
                report.subject().serial(),
                report.reportedAt(),
                consolePageContext.say("report.status." + report.status()),
                colour,
                report.status() == ProblemReportStatus.CLOSED);
    }

    private Optional<ProblemReport> chosen() {
        if (chosen == null) {
            chosen = problemReportHandlingService.find(getId());
        }
        return chosen;
    }

    public boolean isOpen() {
        return chosen().isPresent();
    }

    /** Whether the user can answer reports; auditors only read them. */
    public boolean isAnswering() {
        return user.who().map(who -> !who.has(Role.AUDITOR)).orElse(false);
    }

    /** Whether the user can trace the reported item; operators cannot. */
    public boolean isTracing() {
        return Stream.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR).anyMatch(user.required()::has);
    }

    public Row one() {
        return row(chosen().orElseThrow());
    }

    public String seen() {
        return chosen().map(report -> report.subject().seen())
                .filter(state -> consolePageContext.text().has("verdict." + state + ".label"))
                .map(state -> consolePageContext.say("verdict." + state + ".label"))
                .orElse("");
    }

    public String details() {
        return chosen().map(report -> report.isErased()
                        ? consolePageContext.say("report.erased")
                        : report.words().details())
                .orElse("");
    }

    public String shop() {
        return chosen().map(report -> report.words().shop()).orElse("");
    }

    public String place() {
        return chosen().map(ProblemReport::words)
                .map(words -> Regions.withCity(
                        words.city(), words.region(), consolePageContext.text().language()))
                .orElse("");
    }

    public String contact() {
        return chosen().map(ProblemReport::contact).orElse("");
    }

    /** Says who tells the contact of the answer; "" without a contact. */
    public String contactAdvice() {
        return chosen().filter(report -> !report.contact().isEmpty())
                .map(report -> consolePageContext.say(
                        answerMailTask.canReach(report) ? "reports.contact-mailed" : "reports.contact-by-hand"))
                .orElse("");
    }

    public List<String> photos() {
        return problemReportHandlingService.list(getId());
    }

    /** Marks the report as being handled, which the consumer can see. */
    public @Nullable String look() {
        return become(ProblemReportStatus.OPEN, "reports.looked");
    }

    /** Closes the report; the consumer can see the answer, and the contact data are deleted. */
    public @Nullable String close() {
        return getAnswer().isBlank()
                ? consolePageContext.refuse(consolePageContext.say("reports.no-answer"))
                : become(ProblemReportStatus.CLOSED, "reports.closed");
    }

    public boolean isErasable() {
        return Stream.of(Role.BRAND_ADMIN, Role.OPERATOR).anyMatch(user.required()::has)
                && chosen().filter(report -> !report.isErased()).isPresent();
    }

    public @Nullable String erase() {
        return problemReportHandlingService.erase(getId())
                ? consolePageContext.go("reports", "report.erased")
                : consolePageContext.refuse(consolePageContext.say("error.409.text"));
    }

    private @Nullable String become(ProblemReportStatus status, String told) {
        return problemReportHandlingService.answer(getId(), status, getAnswer())
                ? consolePageContext.go("reports", told)
                : consolePageContext.refuse(consolePageContext.say(
                        "reports.not-answered", ProblemReportHandlingService.ANSWER_CHARACTERS_MAX));
    }

    /** The id of the open report: 32 hex digits, or "". */
    public String getId() {
        return consolePageContext.parameter("id");
    }

    public String getAnswer() {
        return answer == null ? chosen().map(ProblemReport::answer).orElse("") : answer;
    }

    public void setAnswer(@Nullable String answer) {
        this.answer = answer == null ? "" : answer;
    }
}
