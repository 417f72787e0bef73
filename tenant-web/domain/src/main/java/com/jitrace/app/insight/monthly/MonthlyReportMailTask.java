package com.jitrace.app.insight.monthly;

import com.jitrace.app.organisation.account.AccountMailSettings;
import com.jitrace.app.organisation.account.AccountMailSettingsRepository;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Mails the last month's report to a brand's people. A letter is named after its month and reader, so a repeated run adds none. */
@ApplicationScoped
class MonthlyReportMailTask implements ScheduledTask {
    private static final Duration AFTER_MIDNIGHT = Duration.ofHours(6);

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final MonthlyReportBuilder monthlyReportBuilder;
    private final AccountService accountService;
    private final MailQueue mail;
    private final Clock clock;
    private final MailedMonthlyReportRepository mailedMonthlyReportRepository;
    private final AccountMailSettingsRepository accountMailSettingsRepository;
    private final SiteFinder siteFinder;

    @Inject
    MonthlyReportMailTask(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            MonthlyReportBuilder monthlyReportBuilder,
            AccountService accountService,
            MailQueue mail,
            Clock clock,
            MailedMonthlyReportRepository mailedMonthlyReportRepository,
            AccountMailSettingsRepository accountMailSettingsRepository,
            SiteFinder siteFinder) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.monthlyReportBuilder = monthlyReportBuilder;
        this.accountService = accountService;
        this.mail = mail;
        this.clock = clock;
        this.mailedMonthlyReportRepository = mailedMonthlyReportRepository;
        this.accountMailSettingsRepository = accountMailSettingsRepository;
        this.siteFinder = siteFinder;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        Optional<Organisation> brand =
                organisationDirectory.find(organisation).filter(one -> one.kind() == Organisation.Kind.BRAND);
        if (brand.isEmpty() || !mail.isOpen()) {
            return look -> NEVER;
        }
        return look -> {
            ZoneId zone = siteFinder.zone();
            YearMonth next = mailedMonthlyReportRepository
                    .latest()
                    .map(mailed -> mailed.plusMonths(1))
                    .orElseGet(() -> YearMonth.from(
                            Instant.ofEpochMilli(brand.get().createdAt()).atZone(zone)));
            return MonthlyReportReader.start(next.plusMonths(1), zone) + AFTER_MIDNIGHT.toMillis();
        };
    }

    @Override
    public void run(OrganisationId brand) {
        if (!monthlyReportBuilder.hasAllRecords(brand)) {
            return;
        }
        YearMonth month = monthlyReportBuilder.thisMonth(brand).minusMonths(1);
        Map<Language, Map<String, MailRecipient>> readers = new HashMap<>();
        for (String account : accountService.having(brand, Set.of(Role.BRAND_ADMIN, Role.BRAND_USER))) {
            AccountMailSettings box =
                    databases.inControlTransaction(() -> accountMailSettingsRepository.findOrNew(account));
            box.recipient()
                    .filter(to -> box.pace(AccountMailSettings.Topic.MONTHLY) != AccountMailSettings.Pace.NEVER)
                    .ifPresent(to -> readers.computeIfAbsent(to.language(), first -> new HashMap<>())
                            .put(account, to));
        }
        readers.forEach((language, byAccount) -> send(brand, month, Texts.in(language), byAccount));
        databases.inTransaction(brand, () -> {
            mailedMonthlyReportRepository.insert(month);
            return true;
        });
    }

    private void send(OrganisationId brand, YearMonth month, Texts text, Map<String, MailRecipient> byAccount) {
        MonthlyReport report = monthlyReportBuilder.of(brand, month, text);
        if (report.isEmpty()) {
            return;
        }
        List<String> paragraphs = List.of(
                report.brand() + " · " + report.title(text),
                report.summary(text),
                report.diversionSummary(text),
                report.legend(text),
                text.say("letter.why"));
        MailContent.Pdf pdf = MailContent.Pdf.of(report.fileName(), new MonthlyPdf(report, text).draw(clock));
        byAccount.forEach((account, to) -> databases.inControlTransaction(() -> {
            MailContent letter = new MailContent(
                    to,
                    AccountMailSettings.Topic.MONTHLY.name(),
                    "/console/monthly.xhtml?of=" + month,
                    paragraphs,
                    Optional.of(pdf));
            mail.addOnce(SecretTokens.sha256("monthly " + month + " " + account), brand.value(), letter, false);
            return true;
        }));
    }
}
