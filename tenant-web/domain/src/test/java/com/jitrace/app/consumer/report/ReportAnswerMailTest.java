package com.jitrace.app.consumer.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.mail.MailWorker;
import com.jitrace.app.organisation.mail.SmtpServer;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class ReportAnswerMailTest {

    private static final TestApplication APPLICATION = TestApplication.running();

    private final TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Answering");
    private final String ref = brand.codes(brand.product("Bag"), 1);
    private final ProblemReport.Subject subject =
            new ProblemReport.Subject("", TestCodes.of(ref).code(0).value(), "OPEN");
    private final ProblemReportService reports = APPLICATION.the(ProblemReportService.class);
    private final ProblemReportHandlingService handling = APPLICATION.the(ProblemReportHandlingService.class);

    @Test
    void eachMailAddressGetsItsAnswerOnceAndIsThenForgotten() throws MessagingException, IOException {
        String alone = reportBy("one@" + ref + ".example");
        String withOthers = reportBy("two@" + ref + ".example");
        String byPhone = reportBy("+86 754 0000 0000");
        String erased = reportBy("three@" + ref + ".example");

        brand.as(Role.BRAND_ADMIN, () -> {
            handling.answer(alone, ProblemReportStatus.CLOSED, "已为您补发。");
            handling.close(List.of(withOthers, byPhone, erased), "Thank you.");
            return handling.erase(erased);
        });
        APPLICATION.the(ProblemReportAnswerMailTask.class).run(brand.id());
        APPLICATION.the(ProblemReportAnswerMailTask.class).run(brand.id());

        APPLICATION.the(MailWorker.class).round();

        SmtpServer mail = APPLICATION.the(SmtpServer.class);
        List<String> letters = mail.plainTextsTo("one@" + ref + ".example");
        assertThat(letters)
                .singleElement()
                .asString()
                .contains("答复如下：已为您补发。", "/report/c/" + subject.serial() + "/status#");
        assertThat(reports.find(
                        subject, letters.getFirst().replaceFirst("(?s).*#", "").strip()))
                .map(ProblemReport::id)
                .contains(alone);
        assertThat(mail.plainTextsTo("two@" + ref + ".example"))
                .singleElement()
                .asString()
                .contains("Thank you.");
        assertThat(mail.to("three@" + ref + ".example")).isEmpty();
        assertThat(TestSessions.inTransaction(
                        brand.id(), Sql.of("SELECT CONCAT(contact, answer_due_to) FROM problem_report")::texts))
                .containsOnly("");
    }

    /** Returns its id. */
    private String reportBy(String contact) {
        String token = ((ProblemReportService.Reported) reports.report(
                        subject,
                        new ProblemReportDescription(ProblemReportKind.FAULTY, "Torn", "", "", ""),
                        List.of(),
                        new ReportedVerdict("en", "{}", new byte[0])))
                .token();
        reports.reach(subject, token, contact, Language.CHINESE);
        return reports.find(subject, token).orElseThrow().id();
    }
}
