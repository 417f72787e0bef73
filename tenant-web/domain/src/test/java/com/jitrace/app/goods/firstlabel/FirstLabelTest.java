package com.jitrace.app.goods.firstlabel;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.consumer.verification.Verifying;
import com.jitrace.app.goods.catalogue.ProductWords;
import com.jitrace.app.goods.code.ExportingCodes;
import com.jitrace.app.goods.firstlabel.FirstLabel.Next;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.printing.OrderingPrints;
import com.jitrace.app.goods.printing.PrintOutcome;
import com.jitrace.app.goods.printing.PrintRequest;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.approval.ApprovingAlone;
import com.jitrace.app.organisation.approval.Decidable;
import com.jitrace.app.organisation.approval.TwoPersons;
import com.jitrace.app.organisation.credential.Secrets;
import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.UsedFeatureQueries;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.session.KeptSessions;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FirstLabelTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String PASSWORD = "a password of a test";

    private final TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Beginner");
    private final SignedIn admin = brand.person(Role.BRAND_ADMIN);
    private final MakingFirstLabel making = APPLICATION.the(MakingFirstLabel.class);
    private final ShowingFirstLabel showing = APPLICATION.the(ShowingFirstLabel.class);
    private final ApprovingAlone alone = APPLICATION.the(ApprovingAlone.class);

    @Test
    @Tag("mysql")
    void theOnlyAdministratorMakesAThousandLabelsInAllAndNothingElse() {
        assertThat(used()).isEmpty();
        orderCodes(600);
        assertThat(fresh(making::orderLabels)).isEmpty();
        assertThat(fresh(making::orderLabels)).map(FieldFault::code).containsExactly("guide.not-next");
        TestChannel.certified(fresh(making::release).orElseThrow());
        String code = fresh(showing::show).orElseThrow().link().replaceFirst(".*/", "");
        assertThat(APPLICATION.the(Verifying.class).verify(code).state()).isEqualTo(State.OPEN);
        assertThat(used()).containsExactlyInAnyOrder(Feature.PRODUCTS, Feature.PRINT_ORDERS);

        ExportingCodes.Asked list = (ExportingCodes.Asked)
                fresh(() -> APPLICATION.the(ExportingCodes.class).ask(now().ref(), "csv", 0, 0));
        assertThat(approveLater(list.request().id(), PASSWORD)).contains("alone.too-many");
        assertThat(approveLater(print(401), PASSWORD)).contains("alone.too-many");
        String rest = print(400);
        assertThat(fresh(alone::waiting))
                .map(ApprovingAlone.OwnRequest::covered)
                .containsExactlyInAnyOrder(false, false, true);
        assertThat(approveLater(rest, "")).contains("alone.sign-in");
        assertThat(approveLater(rest, "a guess")).contains("password.old-wrong");
        assertThat(approveLater(rest, PASSWORD)).isEmpty();
        assertThat(approveLater(rest, PASSWORD)).contains("approvals.already");
        assertThat(fresh(alone::labelsLeft)).isZero();
        APPLICATION.settle();
    }

    @Test
    void withASecondAdministratorTheLabelWaitsForTheApproval() {
        SignedIn second = brand.anotherPerson(Role.BRAND_ADMIN);
        orderCodes(24);
        assertThat(fresh(making::orderLabels)).isEmpty();
        assertThat(fresh(making::release)).isEmpty();
        assertThat(fresh(showing::show)).isEmpty();
        decide(second, false);
        print(1);
        assertThat(fresh(this::now).next()).as("with labels from another page").isEqualTo(Next.CODES);
        decide(second, false);
        assertThat(fresh(making::orderLabels)).as("after the refusal").isEmpty();
        decide(second, true);
        TestChannel.certified(fresh(making::release).orElseThrow());
        assertThat(fresh(showing::show)).isPresent();

        assertThat(fresh(() -> APPLICATION.the(Team.class).disable(second.accountId())))
                .isEqualTo(new Team.Done());
        assertThat(approveLater(print(1), PASSWORD))
                .as("just after disabling the other")
                .contains("approvals.own");
    }

    private void orderCodes(int count) {
        assertThat(fresh(this::now).next()).isEqualTo(Next.PRODUCT);
        assertThat(fresh(() -> APPLICATION
                        .the(ChoosingFirstProduct.class)
                        .choose(new ProductWords(brand.gtin(1), "Tea", ""), List.of())))
                .isEmpty();
        assertThat(fresh(this::now).pending()).isTrue();
        APPLICATION.settle();
        assertThat(fresh(() -> making.orderCodes(1_001))).map(FieldFault::code).containsExactly("guide.count-bad");
        assertThat(fresh(() -> making.orderCodes(count))).isEmpty();
        APPLICATION.settle();
    }

    private FirstLabel now() {
        return APPLICATION.the(ReadingFirstLabel.class).read();
    }

    private Set<Feature> used() {
        return APPLICATION
                .the(Databases.class)
                .inTransaction(brand.id(), APPLICATION.the(UsedFeatureQueries.class)::in);
    }

    private void decide(SignedIn who, boolean approve) {
        TwoPersons persons = APPLICATION.the(TwoPersons.class);
        APPLICATION.as(
                who, () -> persons.decide(persons.waitingFor(who).getFirst().id(), approve));
    }

    /** Returns the id of the request. */
    private String print(int labels) {
        PrintOutcome<OrderingPrints.Ordered> outcome = fresh(() -> APPLICATION
                .the(OrderingPrints.class)
                .order(new PrintRequest(
                        now().ref(), 0, Optional.of(labels - 1), "", LabelFormat.CSV, Optional.empty(), "", "", "")));
        return ((PrintOutcome.Done<OrderingPrints.Ordered>) outcome).value().approval();
    }

    private Optional<String> approveLater(String request, String password) {
        return signedIn(Duration.ofMinutes(11), () -> alone.approve(request, password))
                .map(Decidable.Hindered::code);
    }

    private <T> T fresh(Supplier<T> work) {
        return signedIn(Duration.ZERO, work);
    }

    private <T> T signedIn(Duration ago, Supplier<T> work) {
        String session = Secrets.sha256(APPLICATION.the(Ids.class).next());
        APPLICATION
                .the(KeptSessions.class)
                .keep(
                        session,
                        new KeptSessions.Kept(
                                admin.accountId(), 0, APPLICATION.clock().millis() - ago.toMillis()));
        try (Caller.Visit visit = new Caller("127.0.0.1", session, false, "").enter()) {
            return APPLICATION.as(admin, work);
        }
    }
}
