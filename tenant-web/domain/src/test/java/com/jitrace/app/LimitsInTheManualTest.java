package com.jitrace.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.link.SecretLinkPurpose;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual says the limits that the code has: {@code {package.Class.FIELD}} stands for the value of a constant. */
class LimitsInTheManualTest {
    private static final Pattern CONSTANT = Pattern.compile("\\{([\\w.$]+)\\.(\\w+)}");

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiter = ';',
            value = {
                "docs/trace/transports.md; erased after {goods.transport.TransportTables.TRANSPORT_KEPT} days",
                "docs/trace/transports.md; up to {goods.transport.WaypointWriter.WAYPOINTS_MAX},",
                "docs/trace/transports.md; or after {organisation.link.SecretLinkPurpose.DRIVER} days",
                "docs/operate/security.md; up to {organisation.approval.SoleApprovalService.LABELS_MAX} labels in all",
                "docs/operate/security.md; {json.JsonInput.DEPTH_MAX} levels, {json.JsonInput.VALUES_MAX} values",
                "docs/operate/security.md; {table.RowLengthLimitReader.ROW_CHARACTERS_MAX} characters in a row",
                "docs/integrate/epcis.md; {limit.XmlNameCounter.NAMES_MAX} different names",
                "docs/guide/brand.md; up to {goods.catalogue.ApplicantProductService.PRODUCTS_MAX} products",
                "docs/protect/monthly-report.md; last {insight.monthly.MonthlyReportService.MONTHS_MAX} months",
                "docs/protect/monthly-report.md; first {insight.monthly.MonthlyPdf.LINES_MAX} lines",
                "README.md; Up to {goods.code.BatchCodeGenerator.COUNT_MAX} codes in a batch",
                "README.md; {goods.code.CodeOrderService.CODES_MAX} in an order",
                "docs/spec/recall-list.md; the {supply.hold.ExpiredItemQueries.LISTED_LOTS_MAX} lots",
                "docs/spec/recall-list.md; {supply.recalllist.PackStoppedItemFinder.STOCK_RANGES_MAX} ranges",
                "docs/spec/recall-list.md; {supply.recalllist.PackStoppedItemFinder.BUSINESS_STEPS_MAX} business steps",
                "docs/spec/recall-list.md; at most {supply.recalllist.RecalledCodeFinder.UNSALEABLE_ITEMS_MAX} places",
                "docs/protect/labels.md; {goods.label.LabelDesignService.DESIGNS_MAX} designs",
                "docs/protect/labels.md; within {goods.printing.PrintFileJob.KEPT} days",
                "docs/protect/labels.md; up to {goods.printing.PrintOrder.DOWNLOADS_MAX} downloads",
                "docs/protect/labels.md; {goods.printing.WastedLabelList.ENTRIES_MAX} codes or ranges",
                "docs/protect/labels.md; up to {goods.label.logistic.LogisticLabelService.LISTED_CASES_MAX} cases",
                "docs/operate/run.md; `Idempotency-Key` | {organisation.idempotency.IdempotencyTables.IDEMPOTENCY_KEPT} |",
                "docs/operate/run.md; never recorded | {organisation.importing.ImportTables.FILE_IMPORT_KEPT} |",
                "docs/operate/run.md; | notifications | {organisation.notification.NotificationTables.NOTICE_KEPT} |",
                "docs/operate/run.md; its finished review | {restore.RestoreTables.RESTORE_REVIEW_KEPT} |",
                "docs/operate/mail.md; The last {organisation.mail.MailRate.ACCOUNT_RESERVE_PERCENT} % of each minute",
                "docs/operate/mail.md; The last {organisation.mail.MailRate.SMALL_SENDER_RESERVE_PERCENT} % of a day",
                "docs/operate/mail.md; more than {organisation.mail.MailRate.SMALL_SENDER_PERCENT} % of the day",
                "docs/integrate/webhooks.md; message for {exchange.webhook.TeamsKeepAliveTask.QUIET_MAX} days",
                "docs/operate/mail.md; given up | after {organisation.mail.QueuedMail.TRIED_FOR} days",
                "docs/operate/personal-data.md; | {consumer.report.ProblemReportErasureTask.KEPT} days after its last change",
                "docs/operate/personal-data.md; security log | {organisation.account.SecurityLog.PERSONAL_DATA_KEPT} days",
                "docs/operate/personal-data.md; | {consumer.ownership.OwnershipTables.UNUSED_KEPT} days after it was last",
                "docs/operate/personal-data.md; or {consumer.ownership.OwnershipTables.UNDECIDED_KEPT} days",
                "docs/operate/personal-data.md; {consumer.message.OwnerMessageTables.UNCONFIRMED_KEPT} days if unconfirmed",
                "docs/protect/owner-messages.md; {consumer.message.OwnerSubscriptionService.PHONES_MAX} phones",
                "docs/protect/owner-messages.md; for {consumer.message.OwnerMessageRepository.TRIED_FOR} days",
                "docs/protect/after-sales.md; {consumer.service.ServiceBookService.ENTRIES_MAX} entries",
                "docs/protect/after-sales.md; {consumer.message.BrandNewsService.NEWS_A_WEEK_MAX} in 7 days",
                "docs/operate/personal-data.md; {governance.GovernanceTables.UNVALIDATED_KEPT} without a validated",
                "docs/protect/consumer-page.md; about one code | {consumer.report.ProblemReportService.NEW_OF_ITEM_MAX} |",
                "docs/operate/single-sign-on.md; has {organisation.signon.IdentityProviderClient.CALLS_MAX} calls",
                "docs/operate/run.md; | applications | {governance.GovernanceTables.APPLICATION_KEPT} |",
                "docs/operate/run.md; files of parts | {organisation.job.JobTables.JOB_KEPT} |",
                "docs/operate/run.md; secret links | {organisation.link.SecretLinkTables.KEPT_AFTER_EXPIRY} after",
                "docs/operate/run.md; refused attempts | {channel.detection.DetectionTables.REFUSED_ATTEMPT_KEPT} |",
                "docs/operate/run.md; log of webhooks | {exchange.webhook.WebhookTables.WEBHOOK_MESSAGE_KEPT} |",
                "docs/operate/run.md; without a difference | {goods.despatch.DespatchTables.DESPATCH_KEPT} |",
                "docs/operate/licences.md; {governance.customer.LicenceBalance.FIRST_WARNING}, {governance.customer.LicenceBalance.SECOND_WARNING} and {governance.customer.LicenceBalance.LAST_WARNING} days before",
                "docs/operate/licences.md; at most {governance.customer.LicenceBalance.FEW_CODES_PERCENT} %",
                "docs/operate/licences.md; within {governance.customer.ExpiringLicenceFinder.SOON} days",
                "docs/operate/licences.md; up to {governance.customer.LicencePlanService.PLANS_MAX} plans",
                "docs/operate/licences.md; up to {governance.support.SupportGrantService.HOURS_MAX} hours",
                "docs/operate/licences.md; up to {governance.legal.LegalPageService.CONTENT_CHARACTERS_MAX} characters",
                "docs/protect/own-key.md; lists up to {governance.ownkey.OwnKeySignatureService.LISTED_REQUESTS_MAX} requests",
                "docs/protect/own-domain.md; up to {governance.branddomain.BrandDomainService.DOMAINS_MAX} domains of up to {governance.branddomain.BrandDomainService.NAME_CHARACTERS_MAX} characters",
                "docs/integrate/webhooks.md; up to {exchange.webhook.WebhookService.WEBHOOKS_MAX} webhooks",
                "docs/integrate/webhooks.md; up to {exchange.webhook.ChatCredentials.TEXT_BYTES_MAX} bytes",
                "docs/integrate/webhooks.md; first {exchange.webhook.WebhookMessageSender.ANSWER_BYTES_MAX} bytes",
                "docs/trace/despatches.md; up to {goods.movement.command.DespatchAdvice.NUMBER_CHARACTERS_MAX} characters",
                "docs/trace/despatches.md; up to {goods.movement.command.DespatchAdvice.LINES_MAX} optional lines",
                "docs/operate/run.md; certificates | {consumer.certificate.OwnerCertificateService.REMEMBERED_FILES_MAX} for",
                "docs/operate/run.md; industry packs | {insight.industry.PackFindingTables.PACK_FINDING_KEPT} |",
                "docs/operate/run.md; without their events | {exchange.epcis.store.EpcisEventTables.CAPTURES_KEPT} |",
                "docs/integrate/epcis.md; {exchange.epcis.format.LimitedEpcisDocumentStream.EVENTS_MAX} events, {exchange.epcis.format.LimitedEpcisDocumentStream.IDENTIFIERS_MAX} EPCs and classes, {exchange.epcis.format.LimitedEpcisDocumentStream.DEPTH_MAX} levels",
                "docs/integrate/epcis.md; MiB, {exchange.epcis.format.LimitedEpcisDocumentStream.EVENT_VALUES_MAX} values",
                "docs/integrate/epcis.md; each step | {exchange.epcis.step.EpcisStepPlan.ITEM_STEPS_MAX}",
                "docs/integrate/epcis.md; | {exchange.epcis.capture.EpcisCaptureService.OPEN_CAPTURES_MAX}, then 429",
                "docs/integrate/epcis.md; | {exchange.epcis.capture.EpcisCaptureService.STORED_CHARACTERS_MAX} characters",
                "docs/integrate/epcis.md; {exchange.epcis.query.EpcisEventQuery.PARAMETERS_MAX} parameters, {exchange.epcis.query.EpcisEventQuery.VALUES_MAX} values",
                "docs/integrate/epcis.md; | {exchange.epcis.query.EpcisNamedQueryService.QUERIES_MAX}, {exchange.epcis.subscription.EpcisSubscriptionService.SUBSCRIPTIONS_MAX} |",
                "docs/integrate/epcis.md; about {exchange.epcis.query.EpcisEventQueries.EXAMINED_EVENTS_MAX} events",
                "docs/integrate/epcis.md; more than {exchange.epcis.history.RecordedEntryEvent.LISTED_ITEMS_MAX} items",
                "docs/customise/own-rules.md; at most {insight.industry.DraftRulesDryRunJob.STEPS_MAX} steps",
                "docs/customise/industry-packs.md; `checkStep` | {extension.PackCaller.FINDINGS_MAX} findings",
                "docs/customise/industry-packs.md; {extension.PackAnswerWording.SECTIONS_MAX} sections, {extension.PackAnswerWording.ROWS_MAX} rows, {extension.PackAnswerWording.CHARACTERS_MAX} characters",
                "docs/operate/security.md; | password | {organisation.credential.PasswordHasher.LENGTH_MIN} to {organisation.credential.PasswordHasher.LENGTH_MAX} characters",
                "docs/operate/security.md; | wrong passwords for a name, from a net | {organisation.credential.SignInThrottle.FREE_TRIES} free",
                "docs/operate/security.md; | invitation | {organisation.link.SecretLinkPurpose.INVITATION} days, once |",
                "docs/operate/security.md; | API key | up to {organisation.account.ApiKeySettings.VALID_MAX} days, {organisation.account.ApiKeyService.KEYS_MAX} a person |",
                "docs/operate/security.md; | people in an organisation | {organisation.account.TeamService.PEOPLE_MAX} |",
                "docs/protect/consumer-page.md; | description | {consumer.report.ProblemReportDescription.DETAILS_CHARACTERS_MAX} characters |",
                "docs/protect/consumer-page.md; to an organisation | {consumer.report.ProblemReportService.NEW_OF_SOURCE_MAX} |",
                "docs/protect/consumer-page.md; | unread reports of an organisation | {consumer.report.ProblemReportService.NEW_MAX} |",
                "docs/integrate/connectors.md; routes of an organisation | {exchange.route.IntegrationRouteService.ROUTES_MAX} |",
                "docs/integrate/connectors.md; between runs | 1 to {exchange.route.RouteFormValidator.MINUTES_MAX} |",
                "docs/guide/console.md; Up to {insight.export.ListExportService.ROWS_AT_ONCE_MAX} rows download at once. Up to {insight.export.ListExportService.ROWS_MAX} rows",
                "docs/integrate/connectors.md; {exchange.route.intake.RouteFileIntake.MEBIBYTES_MAX} MiB, {exchange.route.intake.RouteFileIntake.DOCUMENTS_MAX} documents",
                "docs/integrate/connectors.md; items in an order | {exchange.route.order.ShopOrder.ITEMS_MAX} |",
                "docs/integrate/connectors.md; errors in a receipt | {exchange.route.RouteDocumentResult.FAULTS_MAX} |",
                "docs/integrate/connectors.md; | {exchange.route.export.RouteTableExportQueries.MOVEMENT_ROWS_MAX} movements",
                "docs/integrate/connectors.md; {exchange.route.export.RouteTableExportQueries.STOCK_ROWS_MAX} of stock",
                "docs/integrate/connectors.md; `out` | {exchange.route.export.OutgoingFileSender.UNCOLLECTED_MAX},",
                "docs/integrate/connectors.md; orders are kept | {exchange.route.RouteReceipt.KEPT} days",
                "docs/integrate/connectors.md; server are kept | {exchange.route.run.IncomingFileCollector.DONE_KEPT} days",
                "docs/integrate/connectors.md; up to {exchange.route.transport.RouteHttpClient.REQUESTS_MAX} requests",
                "docs/protect/cases.md; | note, question, answer, reason | {channel.casework.CaseTimelineEntry.WORDS_CHARACTERS_MAX} characters |",
                "docs/protect/cases.md; | steps of a case | {channel.casework.CaseTimelineRepository.ENTRIES_MAX},",
                "docs/protect/cases.md; | photos of a case | {channel.casework.CaseworkService.PHOTOS_MAX},",
                "docs/protect/cases.md; | ranges of items | {channel.casefacts.CaseFactReader.STRETCHES_MAX} in a case, {channel.question.AlertPartnerQuestionService.LINES_MAX} in a question, {channel.evidence.EvidencePdf.LINES_MAX} in a PDF |",
                "docs/protect/cases.md; | reports closed at once | {consumer.report.ProblemReportHandlingService.CLOSED_REPORTS_MAX} |",
                "docs/protect/cases.md; {channel.evidence.EvidencePdfOptions.REPORTS_MAX} reports, {channel.evidence.AlertEvidenceFileService.PROOFS_MAX} proofs",
                "docs/trace/movements.md; | cases released and packed in one step | {goods.packing.CasePackingService.CASES_MAX} |",
                "docs/trace/trade.md; first tier | {governance.PartnerQuota.PARTNERS_OF_DISTRIBUTOR_MAX} |",
                "docs/integrate/epcis.md; | {exchange.epcis.capture.PartnerStorageQuota.CHARACTERS_MAX} characters",
                "docs/trace/trade.md; | {governance.PartnerQuota.PARTNERS_MAX} |",
                "docs/trace/trade.md; a brand has added | {governance.tier.PartnerDirectoryWriter.LISTED_BY_BRAND_MAX} |",
                "docs/trace/trade.md; | {governance.tier.PartnerDirectoryWriter.LISTED_BY_DISTRIBUTOR_MAX}, and {governance.tier.PartnerDirectoryWriter.LISTED_BY_ALL_DISTRIBUTORS_MAX} for all",
                "docs/trace/trade.md; | {governance.tier.PartnerImporter.ROWS_MAX}, of which {governance.tier.PartnerImporter.NEW_LOGINS_MAX} new",
                "docs/trace/trade.md; | {organisation.site.SiteService.SITES_MAX} |",
                "docs/integrate/imports.md; | catalogue | {goods.catalogue.CatalogueFile.ROWS_MAX} |",
                "docs/integrate/imports.md; | movements | {goods.fileimport.MovementColumns.ROWS_MAX} |",
                "docs/integrate/imports.md; | lots | {goods.lot.LotImporter.ROWS_MAX} |",
                "docs/integrate/imports.md; | sites | {organisation.site.SiteImporter.ROWS_MAX} |",
                "docs/integrate/imports.md; | partners | {governance.tier.PartnerImporter.ROWS_MAX} |",
                "docs/integrate/imports.md; | packing line | {goods.packing.PackingLineImporter.ROWS_MAX} |",
                "docs/integrate/imports.md; | part records | {supply.registration.PartSheetColumns.ROWS_MAX} |",
                "docs/integrate/imports.md; | wasted labels | {goods.printing.WastedLabelImporter.ROWS_MAX} |",
                "docs/integrate/imports.md; | passports | {passport.format.PassportImportFile.ROWS_MAX} |",
                "docs/integrate/imports.md; {table.ImportTableLimits.CELLS_MAX} cells"
            })
    void aLimitIsTheConstantOfTheCode(String page, String text) throws Exception {
        Matcher constants = CONSTANT.matcher(text);
        StringBuilder expected = new StringBuilder();
        while (constants.find()) {
            constants.appendReplacement(expected, value(constants.group(1), constants.group(2)));
        }
        constants.appendTail(expected);
        assertThat(Files.readString(Path.of("../..", page)).replaceAll("\\s+", " "))
                .contains(expected);
    }

    private static String value(String type, String name) throws ReflectiveOperationException {
        Field field = Class.forName("com.jitrace.app." + type).getDeclaredField(name);
        field.setAccessible(true);
        Object value = field.get(null) instanceof SecretLinkPurpose purpose ? purpose.term() : field.get(null);
        return value instanceof Duration duration
                ? String.valueOf(duration.toDays())
                : String.format(Locale.ROOT, "%,d", ((Number) value).longValue());
    }
}
