package com.jitrace.app.goods.firstlabel;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.catalogue.MinimalProductForm;
import com.jitrace.app.goods.code.CodeExportService;
import com.jitrace.app.goods.firstlabel.FirstLabelStatus.Next;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.printing.PrintOrderService;
import com.jitrace.app.goods.printing.PrintOrderStepResult;
import com.jitrace.app.goods.printing.PrintRequest;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.approval.SoleApprovalService;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.feature.UsedFeatureQueries;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.session.UserSessionStore;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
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

class FirstLabelStatusTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String PASSWORD = "a password of a test";

    private final TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Beginner");
    private final SignedInUser admin = brand.person(Role.BRAND_ADMIN);
    private final FirstLabelService firstLabelService = APPLICATION.the(FirstLabelService.class);
    private final FirstLabelPreviewService firstLabelPreviewService = APPLICATION.the(FirstLabelPreviewService.class);
    private final SoleApprovalService soleApprovalService = APPLICATION.the(SoleApprovalService.class);

    @Test
    @Tag("mysql")
    void theOnlyAdministratorMakesAThousandLabelsInAllAndNothingElse() {
        assertThat(used()).isEmpty();
        orderCodes(600);
        assertThat(fresh(firstLabelService::orderLabels)).isEmpty();
        assertThat(fresh(firstLabelService::orderLabels)).map(FieldFault::code).containsExactly("guide.not-next");
        TestChannel.certified(fresh(firstLabelService::release).orElseThrow());
        String code = fresh(firstLabelPreviewService::show).orElseThrow().link().replaceFirst(".*/", "");
        assertThat(APPLICATION.the(VerdictService.class).verify(code).state()).isEqualTo(VerdictState.OPEN);
        assertThat(used()).containsExactlyInAnyOrder(OptionalBrandFeature.PRODUCTS, OptionalBrandFeature.PRINT_ORDERS);

        CodeExportService.Asked list = (CodeExportService.Asked)
                fresh(() -> APPLICATION.the(CodeExportService.class).ask(now().ref(), "csv", 0, 0));
        assertThat(approveLater(list.request().id(), PASSWORD)).contains("alone.too-many");
        assertThat(approveLater(print(401), PASSWORD)).contains("alone.too-many");
        String rest = print(400);
        assertThat(fresh(soleApprovalService::waiting))
                .map(SoleApprovalService.OwnRequest::covered)
                .containsExactlyInAnyOrder(false, false, true);
        assertThat(approveLater(rest, "")).contains("alone.sign-in");
        assertThat(approveLater(rest, "a guess")).contains("password.old-wrong");
        assertThat(approveLater(rest, PASSWORD)).isEmpty();
        assertThat(approveLater(rest, PASSWORD)).contains("approvals.already");
        assertThat(fresh(soleApprovalService::labelsLeft)).isZero();
        APPLICATION.settle();
    }

    @Test
    void withASecondAdministratorTheLabelWaitsForTheApproval() {
        SignedInUser second = brand.anotherPerson(Role.BRAND_ADMIN);
        orderCodes(24);
        assertThat(fresh(firstLabelService::orderLabels)).isEmpty();
        assertThat(fresh(firstLabelService::release)).isEmpty();
        assertThat(fresh(firstLabelPreviewService::show)).isEmpty();
        decide(second, false);
        print(1);
        assertThat(fresh(this::now).next()).as("with labels from another page").isEqualTo(Next.CODES);
        decide(second, false);
        assertThat(fresh(firstLabelService::orderLabels))
                .as("after the refusal")
                .isEmpty();
        decide(second, true);
        TestChannel.certified(fresh(firstLabelService::release).orElseThrow());
        assertThat(fresh(firstLabelPreviewService::show)).isPresent();

        assertThat(fresh(() -> APPLICATION.the(TeamService.class).disable(second.accountId())))
                .isEqualTo(new TeamService.Done());
        assertThat(approveLater(print(1), PASSWORD))
                .as("just after disabling the other")
                .contains("approvals.own");
    }

    private void orderCodes(int count) {
        assertThat(fresh(this::now).next()).isEqualTo(Next.PRODUCT);
        assertThat(fresh(() -> APPLICATION
                        .the(FirstProductService.class)
                        .choose(new MinimalProductForm(brand.gtin(1), "Tea", ""), List.of())))
                .isEmpty();
        assertThat(fresh(this::now).pending()).isTrue();
        APPLICATION.settle();
        assertThat(fresh(() -> firstLabelService.orderCodes(1_001)))
                .map(FieldFault::code)
                .containsExactly("guide.count-bad");
        assertThat(fresh(() -> firstLabelService.orderCodes(count))).isEmpty();
        APPLICATION.settle();
    }

    private FirstLabelStatus now() {
        return APPLICATION.the(FirstLabelProgressService.class).read();
    }

    private Set<OptionalBrandFeature> used() {
        return APPLICATION
                .the(Databases.class)
                .inTransaction(brand.id(), APPLICATION.the(UsedFeatureQueries.class)::in);
    }

    private void decide(SignedInUser who, boolean approve) {
        ApprovalService approvalService = APPLICATION.the(ApprovalService.class);
        APPLICATION.as(
                who,
                () -> approvalService.decide(
                        approvalService.waitingFor(who).getFirst().id(), approve));
    }

    /** Returns the id of the request. */
    private String print(int labels) {
        PrintOrderStepResult<PrintOrderService.Ordered> outcome = fresh(() -> APPLICATION
                .the(PrintOrderService.class)
                .order(new PrintRequest(
                        now().ref(),
                        0,
                        Optional.of(labels - 1),
                        "",
                        LabelFormat.CSV,
                        Optional.empty(),
                        "",
                        PartyId.NONE,
                        "")));
        return ((PrintOrderStepResult.Done<PrintOrderService.Ordered>) outcome)
                .value()
                .approval();
    }

    private Optional<String> approveLater(String request, String password) {
        return signedIn(Duration.ofMinutes(11), () -> soleApprovalService.approve(request, password))
                .map(ApprovalHandler.Hindered::code);
    }

    private <T> T fresh(Supplier<T> work) {
        return signedIn(Duration.ZERO, work);
    }

    private <T> T signedIn(Duration ago, Supplier<T> work) {
        String session = SecretTokens.sha256(APPLICATION.the(IdGenerator.class).next());
        APPLICATION
                .the(UserSessionStore.class)
                .keep(
                        session,
                        new UserSessionStore.Kept(
                                admin.accountId(), 0, APPLICATION.clock().millis() - ago.toMillis()));
        try (RequestOrigin.Visit visit = new RequestOrigin("127.0.0.1", session, false, "").enter()) {
            return APPLICATION.as(admin, work);
        }
    }
}
