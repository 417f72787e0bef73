package com.jitrace.app.testing;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.ReportedVerdict;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.Language;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.imageio.ImageIO;

/** Makes what consumers do with the goods of a channel, and finds the alerts that follow. */
public record TestTroubles(TestChannel channel) {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final AtomicInteger SUBNETS = new AtomicInteger(0x8000);

    /** The shop has the first 20 items of a new product. */
    public static TestTroubles atShop(String productName) {
        TestChannel channel = TestChannel.of(productName);
        channel.ship(channel.items(0, 19));
        channel.receive(channel.items(0, 19));
        APPLICATION.settleAndPublish();
        return new TestTroubles(channel);
    }

    /** Checks an item from 15 phones in Hamburg, and returns its alert. */
    public long copied(int index) {
        String code = channel.code(index);
        for (int i = 0; i < 15; i++) {
            CheckVisitorData phone = new CheckVisitorData(
                    "2001:db8:" + Integer.toHexString(SUBNETS.incrementAndGet()) + "::1", "Mozilla/5.0 (phone)", true);
            APPLICATION.the(VerdictService.class).check(Optional.empty(), code, CheckLocation.named("DE-HH"), phone);
        }
        return alerts(AlertKind.COPY).getLast().id();
    }

    /** Reports an item, and leaves a contact. */
    public ProblemReport report(int index, ProblemReportKind kind, String details) {
        ProblemReport.Subject subject = new ProblemReport.Subject("", channel.code(index), "OPEN");
        ProblemReportService problemReportService = APPLICATION.the(ProblemReportService.class);
        ProblemReportDescription words = new ProblemReportDescription(kind, details, "Cheap Bottles", "CN-BJ", "");
        String token = ((ProblemReportService.Reported) problemReportService.report(
                        subject, words, List.of(), new ReportedVerdict("en", "{}", new byte[0])))
                .token();
        problemReportService.reach(subject, token, "anna@example.org", Language.ENGLISH);
        return problemReportService.find(subject, token).orElseThrow();
    }

    /** The product's alerts of a kind, open or not, oldest first. */
    public List<Alert> alerts(AlertKind kind) {
        APPLICATION.deliverEvents();
        return TestSessions.inTransaction(
                channel.brand().id(),
                session -> Sql.of(
                                "SELECT id FROM alert WHERE product_id = ? AND kind = ? ORDER BY id",
                                channel.product(),
                                kind.name())
                        .list(session, row -> row.getLong(1))
                        .stream()
                        .map(id ->
                                APPLICATION.the(AlertRepository.class).find(id).orElseThrow())
                        .toList());
    }

    /** A PNG file; each width gives another photo. */
    public static byte[] photo(int width) {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        try {
            ImageIO.write(new BufferedImage(width, 30, BufferedImage.TYPE_INT_RGB), "png", png);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return png.toByteArray();
    }
}
