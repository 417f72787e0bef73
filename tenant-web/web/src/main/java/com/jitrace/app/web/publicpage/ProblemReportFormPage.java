package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportStatus;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The data of a report's form or status page in one language. */
public final class ProblemReportFormPage {

    private final ProblemReportUrl address;
    private final Texts text;
    private @Nullable ProblemReportKind kind;
    private @Nullable ProblemReport report;
    private List<String> faults = List.of();
    private String details = "";
    private String shop = "";
    private String region = "";
    private String city = "";
    private CheckLocation proposed = CheckLocation.NONE;
    private String earlier = "";
    private boolean photosAskedAgain;
    private boolean answerMailed;

    ProblemReportFormPage(ProblemReportUrl address, Language language) {
        this.address = address;
        this.text = Texts.in(language);
    }

    public record Choice(String id, String words) {}

    void about(ProblemReportKind kind) {
        this.kind = kind;
    }

    /** Leads to the report that this browser has sent about the item before. */
    void follow(ProblemReportUrl sent) {
        earlier = sent.statusLinkIn(text.language());
    }

    /** The link to that report, or "". */
    public String earlier() {
        return earlier;
    }

    /** A page cannot fill in a file, so a browser without scripts loses the photos of a refused form. */
    void askAgainForPhotos(boolean sent) {
        photosAskedAgain = sent;
    }

    public boolean isPhotosAskedAgain() {
        return photosAskedAgain;
    }

    /** @param answerMailed whether the report's contact gets the answer by mail */
    void show(ProblemReport report, boolean answerMailed) {
        this.answerMailed = answerMailed;
        this.report = report;
        this.kind = report.words().kind();
    }

    void refuse(List<String> codes) {
        faults = codes.stream().map(text::say).toList();
    }

    /** Keeps the typed values in the form. */
    void type(String details, String shop, String region, String city) {
        this.details = details;
        this.shop = shop;
        this.region = region;
        this.city = city;
    }

    /** Fills in the place that the consumer has compared on the item's page. */
    void propose(CheckLocation location) {
        proposed = location;
        region = location.isEmpty() ? "" : AreaHierarchy.asTyped(location.region(), text.language());
        city = location.division().isEmpty() ? "" : Regions.shortName(location.division(), text.language());
    }

    /** For the first step to hand on to the second. */
    public CheckLocation proposed() {
        return proposed;
    }

    /** 1: the kind of problem; 2: photos and place; 3: stored, with the question for contact data. */
    public int step() {
        return report != null ? 3 : kind != null ? 2 : 1;
    }

    public List<Choice> kinds() {
        return Arrays.stream(ProblemReportKind.values())
                .map(one -> new Choice(one.name(), text.say("report.kind." + one)))
                .toList();
    }

    public String kindId() {
        return kind == null ? "" : kind.name();
    }

    public String kindWords() {
        return kind == null ? "" : text.say("report.kind." + kind);
    }

    public List<String> faults() {
        return faults;
    }

    public String reference() {
        return report == null ? "" : report.reference();
    }

    public String status() {
        return report == null ? "" : text.say("report.status." + report.status());
    }

    public String answer() {
        return report == null ? "" : report.answer();
    }

    public String reportedAt() {
        return report == null ? "" : MinuteFormat.of(report.reportedAt());
    }

    /** Whether the consumer can still leave contact data. */
    public boolean isReachAsked() {
        return report != null
                && report.status() != ProblemReportStatus.CLOSED
                && report.contact().isEmpty();
    }

    /** Who has the stored report, or that it is answered. */
    public String keeper() {
        if (!answer().isEmpty()) {
            return text.say("report.answered");
        }
        return text.say(report == null || report.productId().isEmpty() ? "report.kept-by-operators" : "report.kept");
    }

    public boolean isErased() {
        return report != null && report.isErased();
    }

    public boolean isReachable() {
        return report != null && !report.contact().isEmpty();
    }

    /** What becomes of the contact that was left. */
    public String contactUse() {
        return text.say(answerMailed ? "report.reachable.mail" : "report.reachable");
    }

    public String details() {
        return details;
    }

    public String shop() {
        return shop;
    }

    public String region() {
        return region;
    }

    public String city() {
        return city;
    }

    public Texts text() {
        return text;
    }

    public String language() {
        return text.language().tag();
    }

    public String path() {
        return address.path();
    }

    /** The secret of a stored report's link, or "". */
    public String secret() {
        return address.token();
    }

    /** What follows the query in a link to this page. */
    public String fragment() {
        return secret().isEmpty() ? "" : "#" + secret();
    }

    /** The path of this page. */
    public String here() {
        return address.token().isEmpty() ? address.path() : address.statusPath();
    }

    /** The address of the report PDF. */
    public String paper() {
        return address.paperPath();
    }

    public String code() {
        return address.code().serial();
    }

    public String item() {
        return address.code().path();
    }
}
