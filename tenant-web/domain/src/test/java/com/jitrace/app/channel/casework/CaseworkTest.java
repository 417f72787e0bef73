package com.jitrace.app.channel.casework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.channel.casefacts.CaseFactReader;
import com.jitrace.app.channel.casefacts.CaseItemGroup;
import com.jitrace.app.channel.casefacts.CheckPlace;
import com.jitrace.app.channel.question.AlertPartnerQuestionService;
import com.jitrace.app.channel.question.CaseQuestionAnswerService;
import com.jitrace.app.channel.question.PartnerCaseQuestion;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.scananalysis.CodeCopyMark;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.testing.TestTroubles;
import com.jitrace.app.text.ItemNumberRange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
@Tag("always")
class CaseworkTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestTroubles TROUBLES = TestTroubles.atShop("Cased");
    private static final TestChannel WINE = TROUBLES.channel();
    private static final SignedInUser COLLEAGUE = WINE.brand().person(Role.BRAND_USER);

    private final CaseworkService caseworkService = APPLICATION.the(CaseworkService.class);
    private final CaseDecisionService caseDecisionService = APPLICATION.the(CaseDecisionService.class);
    private final CaseViewService caseViewService = APPLICATION.the(CaseViewService.class);
    private final AlertPartnerQuestionService alertPartnerQuestionService =
            APPLICATION.the(AlertPartnerQuestionService.class);
    private final CaseQuestionAnswerService caseQuestionAnswerService =
            APPLICATION.the(CaseQuestionAnswerService.class);

    @Test
    void aCaseGoesFromItsAssignmentThroughThePartnersAnswerToItsDecision() {
        long id = TROUBLES.copied(0);
        ProblemReport own = TROUBLES.report(0, ProblemReportKind.COPIED, "twice on the shelf");
        ProblemReport other = TROUBLES.report(19, ProblemReportKind.OTHER, "the same shop");

        done(() -> caseworkService.assign(id, COLLEAGUE.accountId()));
        done(() -> caseworkService.note(id, " Bought one 🍷 "));
        done(() -> caseworkService.addPhoto(id, TestTroubles.photo(40), "the label"));
        done(() -> caseworkService.attach(id, other.reference().toLowerCase(Locale.ROOT)));
        done(() -> alertPartnerQuestionService.ask(id, "Where is this bottle?", true));
        assertThat(file(id).isWaitingForAnswer()).isTrue();
        assertThat(WINE.asBrand(() -> alertPartnerQuestionService.ask(id, "Well?", false)))
                .isEqualTo(CaseStepResult.QUESTION_PENDING);

        PartnerCaseQuestion question = question("Where is this bottle?");
        assertThat(question.goods().lines())
                .extracting(CaseItemGroup::items)
                .containsExactly(new ItemNumberRange(new BatchRef(WINE.ref()), 0, 0));
        assertThat(question.goods().lines().getFirst().places()).containsExactly(new CheckPlace("DE-HH", false));
        assertThat(WINE.asShop(() -> caseQuestionAnswerService.answer(question.id(), "On our shelf")))
                .isEqualTo(CaseStepResult.DONE);
        assertThat(WINE.asShop(() -> caseQuestionAnswerService.answer(question.id(), "Sold")))
                .isEqualTo(CaseStepResult.ALREADY_ANSWERED);
        done(() -> caseDecisionService.decide(id, CaseDecision.COPIED, "The original is at the shop"));
        APPLICATION.clock().move(Duration.ofSeconds(1));
        TROUBLES.report(0, ProblemReportKind.COPIED, "after the decision");

        CaseFile file = file(id);
        assertThat(file.assignee()).isEqualTo(COLLEAGUE.displayName());
        assertThat(file.alert().decision()).isEqualTo("COPIED");
        assertThat(file.entries())
                .extracting(entry -> entry.step() + " " + entry.words())
                .containsExactly(
                        "ASSIGNED ",
                        "NOTE Bought one 🍷",
                        "PHOTO the label",
                        "REPORT ",
                        "ASKED Where is this bottle?",
                        "ANSWERED On our shelf",
                        "DECIDED The original is at the shop");
        assertThat(file.way()).extracting(CaseFactReader.WayStep::act).containsExactly("receive", "ship", "release");
        assertThat(WINE.asBrand(() -> caseViewService
                        .page(id, ListQuery.FIRST_PAGE)
                        .orElseThrow()
                        .rows()))
                .extracting(ProblemReport::id)
                .containsExactlyInAnyOrder(own.id(), other.id());
        assertThat(APPLICATION.as(COLLEAGUE, APPLICATION.the(UserNotificationReader.class)::unseen))
                .filteredOn(notice -> notice.link().endsWith("?id=" + id))
                .extracting(notice -> notice.kind())
                .contains("case.assigned", "case.answered");
        assertThat(reasons(0)).contains("history.copied");
    }

    @Test
    void aPartnerGetsOnlyTheQuestionAndNobodyElseGetsThat() {
        long id = TROUBLES.copied(1);
        done(() -> caseworkService.note(id, "We doubt them"));
        done(() -> alertPartnerQuestionService.ask(id, "Only words", false));

        PartnerCaseQuestion question = question("Only words");
        assertThat(question.goods()).isEqualTo(new PartnerCaseQuestion.AskedGoods("", "", 0, List.of()));
        assertThat(TestSessions.inTransaction(
                        WINE.shop().id(),
                        Sql.of("SELECT (SELECT COUNT(*) FROM case_entry) + (SELECT COUNT(*) FROM alert)")::number))
                .isZero();
        assertThatThrownBy(() -> WINE.asShop(() -> caseViewService.find(id))).isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> WINE.asBrand(() -> caseQuestionAnswerService.answer(question.id(), "In their name")))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(WINE.brand()
                        .as(Role.DISTRIBUTOR, () -> caseQuestionAnswerService.answer(question.id(), "In their name")))
                .isEqualTo(CaseStepResult.NOT_FOUND);
    }

    @Test
    void aMarkChangesTheVerdictDecidesTheAlertAndCanBeTakenBack() {
        long id = TROUBLES.copied(2);
        String code = WINE.code(2);
        VerdictService verdictService = APPLICATION.the(VerdictService.class);
        assertThat(verdictService.verify(code).state()).isEqualTo(VerdictState.OPEN);

        done(() -> caseDecisionService.mark(
                code, CodeCopyMark.COPIED, "x".repeat(CaseTimelineEntry.WORDS_CHARACTERS_MAX)));
        assertThat(verdictService.verify(code).state()).isEqualTo(VerdictState.REPEATED);
        assertThat(file(id).alert().decision()).isEqualTo("COPIED");

        done(() -> caseDecisionService.mark(WINE.ref() + "/2", CodeCopyMark.SHOWN_IN_PUBLIC, "It is on our poster"));
        assertThat(reasons(2)).contains("history.public");
        assertThat(TROUBLES.copied(2)).as("no further alert").isEqualTo(id);

        done(() -> caseDecisionService.mark(code, CodeCopyMark.EXPLAINED, "A tasting"));
        assertThat(reasons(2)).contains("history.explained");

        done(() -> caseDecisionService.mark(code, CodeCopyMark.NONE, "The wrong bottle"));
        assertThat(verdictService.verify(code).state()).isEqualTo(VerdictState.OPEN);
        assertThat(reasons(2)).contains("history.often");
        assertThat(WINE.asBrand(
                        () -> caseDecisionService.mark(WINE.ref() + "/100", CodeCopyMark.COPIED, "beyond the batch")))
                .isEqualTo(CaseStepResult.NOT_FOUND);
    }

    @Test
    void ofTwoWhoDecideAtOnceOneDecidesAndTheMarkIsTheirs() throws Exception {
        long id = TROUBLES.copied(3);
        CyclicBarrier ready = new CyclicBarrier(2);
        List<Callable<CaseStepResult>> both = Stream.of(CaseDecision.COPIED, CaseDecision.EXPLAINED)
                .<Callable<CaseStepResult>>map(decision -> () -> {
                    try (TestApplication.Request request = APPLICATION.request()) {
                        request.signIn(COLLEAGUE);
                        ready.await();
                        return caseDecisionService.decide(id, decision, "mine");
                    }
                })
                .toList();

        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            assertThat(threads.invokeAll(both))
                    .extracting(Future::resultNow)
                    .containsExactlyInAnyOrder(CaseStepResult.DONE, CaseStepResult.ALREADY_DECIDED);
        }

        CaseFile file = file(id);
        assertThat(file.entries())
                .extracting(CaseTimelineEntry::subject)
                .containsExactly(file.alert().decision());
        assertThat(file.history().mark().name()).isEqualTo(file.alert().decision());
    }

    @Test
    void badInputIsNamedAndStoresNothing() {
        long id = TROUBLES.copied(4);
        String stranger = WINE.shop().person(Role.DISTRIBUTOR).accountId();

        assertThat(WINE.asBrand(() -> List.of(
                        caseworkService.note(id, " "),
                        caseworkService.note(id, "x".repeat(CaseTimelineEntry.WORDS_CHARACTERS_MAX + 1)),
                        caseworkService.assign(id, stranger),
                        caseworkService.addPhoto(id, "<svg/>".getBytes(StandardCharsets.UTF_8), ""),
                        caseworkService.attach(id, "没有"),
                        caseDecisionService.decide(id, CaseDecision.CONFIRMED, "not for one code"),
                        caseworkService.note(Long.MAX_VALUE, "where?"))))
                .containsExactly(
                        CaseStepResult.WORDS,
                        CaseStepResult.WORDS,
                        CaseStepResult.NO_COLLEAGUE,
                        CaseStepResult.NOT_A_PHOTO,
                        CaseStepResult.NO_REPORT,
                        CaseStepResult.WRONG_DECISION,
                        CaseStepResult.NOT_FOUND);
        assertThatThrownBy(() -> WINE.brand().as(Role.AUDITOR, () -> caseworkService.note(id, "read only")))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(file(id).entries()).isEmpty();
    }

    @Test
    void aFullCaseCanStillBeDecided() {
        long id = TROUBLES.copied(5);
        IntStream.rangeClosed(1, CaseworkService.PHOTOS_MAX)
                .forEach(i -> done(() -> caseworkService.addPhoto(id, TestTroubles.photo(30 + i), "")));
        done(() -> caseworkService.addPhoto(id, TestTroubles.photo(31), "the same again"));
        assertThat(WINE.asBrand(() -> caseworkService.addPhoto(id, TestTroubles.photo(99), "")))
                .isEqualTo(CaseStepResult.TOO_MANY_PHOTOS);

        IntStream.range(CaseworkService.PHOTOS_MAX, CaseTimelineRepository.ENTRIES_MAX)
                .forEach(i -> done(() -> caseworkService.note(id, "note " + i)));

        assertThat(WINE.asBrand(() -> caseworkService.note(id, "one more"))).isEqualTo(CaseStepResult.TOO_MANY_ENTRIES);
        done(() -> caseDecisionService.decide(id, CaseDecision.NOT_FOLLOWED_UP, "enough"));
        assertThat(file(id).history().mark()).isEqualTo(CodeCopyMark.NONE);
    }

    private static void done(Supplier<CaseStepResult> step) {
        assertThat(WINE.asBrand(step)).isEqualTo(CaseStepResult.DONE);
    }

    private CaseFile file(long id) {
        return WINE.asBrand(() -> caseViewService.find(id)).orElseThrow();
    }

    private PartnerCaseQuestion question(String words) {
        return WINE.asShop(() -> caseQuestionAnswerService.all(0)).stream()
                .filter(one -> one.words().equals(words))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> reasons(int index) {
        return APPLICATION.the(VerdictService.class).verify(WINE.code(index)).reasons().stream()
                .map(Verdict.Reason::detail)
                .toList();
    }
}
