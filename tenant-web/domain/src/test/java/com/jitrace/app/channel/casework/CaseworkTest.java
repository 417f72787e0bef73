package com.jitrace.app.channel.casework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.channel.casefacts.CaseFactQueries;
import com.jitrace.app.channel.casefacts.CheckPlace;
import com.jitrace.app.channel.casefacts.ItemLine;
import com.jitrace.app.channel.question.AnsweringBrands;
import com.jitrace.app.channel.question.AskingPartners;
import com.jitrace.app.channel.question.BrandQuestion;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ReportKind;
import com.jitrace.app.consumer.scananalysis.CodeMark;
import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.Verifying;
import com.jitrace.app.organisation.account.NotAllowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.notification.Notifications;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestTroubles;
import com.jitrace.app.text.ItemNumbers;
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
    private static final SignedIn COLLEAGUE = WINE.brand().person(Role.BRAND_USER);

    private final WorkingOnCases working = APPLICATION.the(WorkingOnCases.class);
    private final DecidingCases deciding = APPLICATION.the(DecidingCases.class);
    private final ReadingCases cases = APPLICATION.the(ReadingCases.class);
    private final AskingPartners asking = APPLICATION.the(AskingPartners.class);
    private final AnsweringBrands answering = APPLICATION.the(AnsweringBrands.class);

    @Test
    void aCaseGoesFromItsAssignmentThroughThePartnersAnswerToItsDecision() {
        long id = TROUBLES.copied(0);
        ProblemReport own = TROUBLES.report(0, ReportKind.COPIED, "twice on the shelf");
        ProblemReport other = TROUBLES.report(19, ReportKind.OTHER, "the same shop");

        done(() -> working.assign(id, COLLEAGUE.accountId()));
        done(() -> working.note(id, " Bought one 🍷 "));
        done(() -> working.addPhoto(id, TestTroubles.photo(40), "the label"));
        done(() -> working.attach(id, other.reference().toLowerCase(Locale.ROOT)));
        done(() -> asking.ask(id, "Where is this bottle?", true));
        assertThat(file(id).isWaitingForAnswer()).isTrue();
        assertThat(WINE.asBrand(() -> asking.ask(id, "Well?", false))).isEqualTo(CaseOutcome.QUESTION_PENDING);

        BrandQuestion question = question("Where is this bottle?");
        assertThat(question.goods().lines())
                .extracting(ItemLine::items)
                .containsExactly(new ItemNumbers(WINE.ref(), 0, 0));
        assertThat(question.goods().lines().getFirst().places()).containsExactly(new CheckPlace("DE-HH", false));
        assertThat(WINE.asShop(() -> answering.answer(question.id(), "On our shelf")))
                .isEqualTo(CaseOutcome.DONE);
        assertThat(WINE.asShop(() -> answering.answer(question.id(), "Sold"))).isEqualTo(CaseOutcome.ALREADY_ANSWERED);
        done(() -> deciding.decide(id, CaseDecision.COPIED, "The original is at the shop"));
        APPLICATION.clock().move(Duration.ofSeconds(1));
        TROUBLES.report(0, ReportKind.COPIED, "after the decision");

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
        assertThat(file.way()).extracting(CaseFactQueries.WayStep::act).containsExactly("receive", "ship", "release");
        assertThat(WINE.asBrand(
                        () -> cases.page(id, ListQuery.FIRST_PAGE).orElseThrow().rows()))
                .extracting(ProblemReport::id)
                .containsExactlyInAnyOrder(own.id(), other.id());
        assertThat(APPLICATION.as(COLLEAGUE, APPLICATION.the(Notifications.class)::unseen))
                .filteredOn(notice -> notice.link().endsWith("?id=" + id))
                .extracting(notice -> notice.kind())
                .contains("case.assigned", "case.answered");
        assertThat(reasons(0)).contains("history.copied");
    }

    @Test
    void aPartnerGetsOnlyTheQuestionAndNobodyElseGetsThat() {
        long id = TROUBLES.copied(1);
        done(() -> working.note(id, "We doubt them"));
        done(() -> asking.ask(id, "Only words", false));

        BrandQuestion question = question("Only words");
        assertThat(question.goods()).isEqualTo(new BrandQuestion.AskedGoods("", "", 0, List.of()));
        assertThat(APPLICATION
                        .the(Databases.class)
                        .of(
                                WINE.shop().id(),
                                Sql.of("SELECT (SELECT COUNT(*) FROM case_entry) + (SELECT COUNT(*) FROM alert)")
                                        ::number))
                .isZero();
        assertThatThrownBy(() -> WINE.asShop(() -> cases.find(id))).isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> WINE.asBrand(() -> answering.answer(question.id(), "In their name")))
                .isInstanceOf(NotAllowed.class);
        assertThat(WINE.brand().as(Role.DISTRIBUTOR, () -> answering.answer(question.id(), "In their name")))
                .isEqualTo(CaseOutcome.NOT_FOUND);
    }

    @Test
    void aMarkChangesTheVerdictDecidesTheAlertAndCanBeTakenBack() {
        long id = TROUBLES.copied(2);
        String code = WINE.code(2);
        Verifying verifying = APPLICATION.the(Verifying.class);
        assertThat(verifying.verify(code).state()).isEqualTo(State.OPEN);

        done(() -> deciding.mark(code, CodeMark.COPIED, "x".repeat(CaseEntry.WORDS_CHARACTERS_MAX)));
        assertThat(verifying.verify(code).state()).isEqualTo(State.REPEATED);
        assertThat(file(id).alert().decision()).isEqualTo("COPIED");

        done(() -> deciding.mark(WINE.ref() + "/2", CodeMark.SHOWN_IN_PUBLIC, "It is on our poster"));
        assertThat(reasons(2)).contains("history.public");
        assertThat(TROUBLES.copied(2)).as("no further alert").isEqualTo(id);

        done(() -> deciding.mark(code, CodeMark.EXPLAINED, "A tasting"));
        assertThat(reasons(2)).contains("history.explained");

        done(() -> deciding.mark(code, CodeMark.NONE, "The wrong bottle"));
        assertThat(verifying.verify(code).state()).isEqualTo(State.OPEN);
        assertThat(reasons(2)).contains("history.often");
        assertThat(WINE.asBrand(() -> deciding.mark(WINE.ref() + "/100", CodeMark.COPIED, "beyond the batch")))
                .isEqualTo(CaseOutcome.NOT_FOUND);
    }

    @Test
    void ofTwoWhoDecideAtOnceOneDecidesAndTheMarkIsTheirs() throws Exception {
        long id = TROUBLES.copied(3);
        CyclicBarrier ready = new CyclicBarrier(2);
        List<Callable<CaseOutcome>> both = Stream.of(CaseDecision.COPIED, CaseDecision.EXPLAINED)
                .<Callable<CaseOutcome>>map(decision -> () -> {
                    try (TestApplication.Request request = APPLICATION.request()) {
                        request.signIn(COLLEAGUE);
                        ready.await();
                        return deciding.decide(id, decision, "mine");
                    }
                })
                .toList();

        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            assertThat(threads.invokeAll(both))
                    .extracting(Future::resultNow)
                    .containsExactlyInAnyOrder(CaseOutcome.DONE, CaseOutcome.ALREADY_DECIDED);
        }

        CaseFile file = file(id);
        assertThat(file.entries())
                .extracting(CaseEntry::subject)
                .containsExactly(file.alert().decision());
        assertThat(file.history().mark().name()).isEqualTo(file.alert().decision());
    }

    @Test
    void badInputIsNamedAndStoresNothing() {
        long id = TROUBLES.copied(4);
        String stranger = WINE.shop().person(Role.DISTRIBUTOR).accountId();

        assertThat(WINE.asBrand(() -> List.of(
                        working.note(id, " "),
                        working.note(id, "x".repeat(CaseEntry.WORDS_CHARACTERS_MAX + 1)),
                        working.assign(id, stranger),
                        working.addPhoto(id, "<svg/>".getBytes(StandardCharsets.UTF_8), ""),
                        working.attach(id, "没有"),
                        deciding.decide(id, CaseDecision.CONFIRMED, "not for one code"),
                        working.note(Long.MAX_VALUE, "where?"))))
                .containsExactly(
                        CaseOutcome.WORDS,
                        CaseOutcome.WORDS,
                        CaseOutcome.NO_COLLEAGUE,
                        CaseOutcome.NOT_A_PHOTO,
                        CaseOutcome.NO_REPORT,
                        CaseOutcome.WRONG_DECISION,
                        CaseOutcome.NOT_FOUND);
        assertThatThrownBy(() -> WINE.brand().as(Role.AUDITOR, () -> working.note(id, "read only")))
                .isInstanceOf(NotAllowed.class);
        assertThat(file(id).entries()).isEmpty();
    }

    @Test
    void aFullCaseCanStillBeDecided() {
        long id = TROUBLES.copied(5);
        IntStream.rangeClosed(1, WorkingOnCases.PHOTOS_MAX)
                .forEach(i -> done(() -> working.addPhoto(id, TestTroubles.photo(30 + i), "")));
        done(() -> working.addPhoto(id, TestTroubles.photo(31), "the same again"));
        assertThat(WINE.asBrand(() -> working.addPhoto(id, TestTroubles.photo(99), "")))
                .isEqualTo(CaseOutcome.TOO_MANY_PHOTOS);

        IntStream.range(WorkingOnCases.PHOTOS_MAX, CaseLogRepository.ENTRIES_MAX)
                .forEach(i -> done(() -> working.note(id, "note " + i)));

        assertThat(WINE.asBrand(() -> working.note(id, "one more"))).isEqualTo(CaseOutcome.TOO_MANY_ENTRIES);
        done(() -> deciding.decide(id, CaseDecision.NOT_FOLLOWED_UP, "enough"));
        assertThat(file(id).history().mark()).isEqualTo(CodeMark.NONE);
    }

    private static void done(Supplier<CaseOutcome> step) {
        assertThat(WINE.asBrand(step)).isEqualTo(CaseOutcome.DONE);
    }

    private CaseFile file(long id) {
        return WINE.asBrand(() -> cases.find(id)).orElseThrow();
    }

    private BrandQuestion question(String words) {
        return WINE.asShop(() -> answering.all(0)).stream()
                .filter(one -> one.words().equals(words))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> reasons(int index) {
        return APPLICATION.the(Verifying.class).verify(WINE.code(index)).reasons().stream()
                .map(Verdict.Reason::detail)
                .toList();
    }
}
