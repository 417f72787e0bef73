package com.jitrace.app.channel.casework;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportFilter;
import com.jitrace.app.consumer.report.ProblemReportHandlingService;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportStatus;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestTroubles;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class ProblemReportAlertListenerTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final ProblemReportHandlingService problemReportHandlingService =
            APPLICATION.the(ProblemReportHandlingService.class);

    @Test
    void reportsOfAnUnauthorisedShopShareOneAlertThatNamesWhoHadOrSoldTheGoods() {
        TestTroubles troubles = TestTroubles.atShop("Online");
        TestChannel wine = troubles.channel();
        wine.sell(wine.items(1, 1));
        IntStream.of(0, 0, 1).forEach(i -> troubles.report(i, ProblemReportKind.UNAUTHORISED_SELLER, "online"));

        assertThat(troubles.alerts(AlertKind.CONSUMER_REPORT)).singleElement().satisfies(alert -> {
            assertThat(alert.partnerName()).isEqualTo(wine.shop().name());
            assertThat(alert.finding().extent()).isEqualTo(new AlertFinding.Extent(2, 3, List.of("CN-BJ")));
            assertThat(alert.finding().strength()).isEqualTo(AlertStrength.MEDIUM);
        });

        troubles.report(30, ProblemReportKind.UNAUTHORISED_SELLER, "still at the brand");
        troubles.report(0, ProblemReportKind.FAULTY, "another kind");
        assertThat(troubles.alerts(AlertKind.CONSUMER_REPORT))
                .extracting(Alert::partnerName)
                .as("a single report names nobody")
                .containsExactly(wine.shop().name(), "", "");
    }

    @Test
    void anAlertIsStrongOnlyWithFiveItemsOnThreeDays() {
        TestTroubles troubles = TestTroubles.atShop("Persistent");
        IntStream.range(0, 6).forEach(i -> troubles.report(i, ProblemReportKind.DIFFERS, "pale label"));

        for (AlertStrength expected : List.of(AlertStrength.MEDIUM, AlertStrength.STRONG)) {
            APPLICATION.clock().move(Duration.ofDays(1));
            troubles.report(0, ProblemReportKind.DIFFERS, "again");
            assertThat(troubles.alerts(AlertKind.CONSUMER_REPORT))
                    .extracting(alert -> alert.finding().strength())
                    .containsExactly(expected);
        }
    }

    @Test
    void aCaseThatSomebodyWorksOnWaitsForItsDecisionWhenItsReportsAreClosed() {
        TestTroubles troubles = TestTroubles.atShop("Followed up");
        ProblemReport report = troubles.report(0, ProblemReportKind.COPIED, "twice");
        long id = troubles.alerts(AlertKind.CONSUMER_REPORT).getFirst().id();

        troubles.channel().asBrand(() -> {
            APPLICATION.the(CaseworkService.class).note(id, "We visit the shop");
            return problemReportHandlingService.answer(report.id(), ProblemReportStatus.CLOSED, "Thank you");
        });

        assertThat(troubles.alerts(AlertKind.CONSUMER_REPORT))
                .extracting(Alert::isOpen)
                .containsExactly(true);
    }

    @Test
    void reportsArePagedFilteredAndClosedTogetherWhichEndsTheirAlert() {
        TestTroubles troubles = TestTroubles.atShop("Flooded");
        TestChannel wine = troubles.channel();
        ProblemReport first = troubles.report(0, ProblemReportKind.OPENED, "50% empty");
        IntStream.range(0, ListQuery.PAGE_ROWS_MAX)
                .forEach(i -> troubles.report(i % 20, ProblemReportKind.OPENED, "50 torn"));
        ProblemReportFilter all = new ProblemReportFilter("", "OPENED", wine.product(), "");
        long shown = APPLICATION.clock().millis();

        assertThat(wine.asBrand(() -> problemReportHandlingService
                        .page(all, ListQuery.page(2))
                        .rows()))
                .hasSize(1);
        assertThat(Stream.of("50%", first.reference(), "flooded", "没有"))
                .extracting(text -> wine.asBrand(() -> problemReportHandlingService.page(
                                new ProblemReportFilter("NEW", "", wine.product(), text), ListQuery.FIRST_PAGE))
                        .total())
                .containsExactly(1L, 1L, 51L, 0L);

        APPLICATION.clock().move(Duration.ofSeconds(1));
        ProblemReport unseen = troubles.report(1, ProblemReportKind.OPENED, "after the list was shown");
        assertThat(wine.asBrand(() -> problemReportHandlingService.close(List.of(first.id()), " ")))
                .isEmpty();
        assertThat(wine.asBrand(() -> problemReportHandlingService.close(
                        problemReportHandlingService.unclosed(all, shown), "Thank you")))
                .hasValue(51);
        assertThat(troubles.alerts(AlertKind.CONSUMER_REPORT))
                .extracting(Alert::decision)
                .containsExactly("");

        assertThat(wine.asBrand(
                        () -> problemReportHandlingService.close(List.of(first.id(), unseen.id()), "Other words")))
                .hasValue(1);
        ProblemReport closed = wine.asBrand(() -> problemReportHandlingService.find(first.id()))
                .orElseThrow();
        assertThat(List.of(closed.answer(), closed.contact())).containsExactly("Thank you", "");

        troubles.report(2, ProblemReportKind.OPENED, "a new one");
        assertThat(troubles.alerts(AlertKind.CONSUMER_REPORT))
                .extracting(alert ->
                        alert.decision() + " " + alert.finding().extent().times())
                .containsExactly("ENDED 52", " 1");
    }
}
