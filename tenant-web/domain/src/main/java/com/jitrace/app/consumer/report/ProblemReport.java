package com.jitrace.app.consumer.report;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.text.Language;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Optional;
import org.hibernate.annotations.DynamicUpdate;

/** A consumer's report. With its token, the consumer can read its status and answer; everything else is only for users of the organisation. */
@Entity
@DynamicUpdate // an answer must not write back what was erased meanwhile
@Table(name = "problem_report")
public class ProblemReport {
    @Id
    private String id;

    private String reference;
    private String gtin;
    private String serial;
    private String seen;
    private String ref = "";
    private int itemIndex = -1;
    private String productId = "";

    @Enumerated(EnumType.STRING)
    private ProblemReportKind kind;

    private String details;
    private String shop;
    private String region;
    private String city;
    private String contact;

    /** In which the consumer left the contact. */
    private String language = Language.ENGLISH.tag();

    /** The contact that has yet to be sent the newest answer, or "". */
    private String answerDueTo = "";

    @Enumerated(EnumType.STRING)
    private ProblemReportStatus status;

    private String answer;
    private long reportedAt;
    private long changedAt;
    private int erased;

    @SuppressWarnings("UnusedVariable") // read by SQL
    private long storedBytes;

    /** Outlasts an erasure, because a report without it would count as independent. */
    private int sourceHash;

    @SuppressWarnings("NullAway.Init")
    protected ProblemReport() {}

    ProblemReport(Names names, Subject subject, ProblemReportDescription words, long now) {
        this.id = names.id();

        this.reference = names.reference();
        this.gtin = subject.gtin();
        this.serial = subject.serial();
        this.seen = subject.seen();
        this.kind = words.kind();
        this.details = words.details();
        this.shop = words.shop();
        this.region = words.region();
        this.city = words.city();
        this.contact = "";
        this.status = ProblemReportStatus.NEW;
        this.answer = "";
        this.reportedAt = now;
        this.changedAt = now;
    }

    /**
     * The identifiers of a report.
     *
     * @param id 32 hex digits, random
     * @param reference ten characters by which people refer to the report
     */
    record Names(String id, String reference) {}

    /**
     * The code that the report is about.
     *
     * @param gtin 14 digits, or ""
     * @param serial as scanned or typed
     * @param seen the verdict's state at that moment
     */
    public record Subject(String gtin, String serial, String seen) {}

    /** Names the item, in the database of its brand. */
    void concern(IssuedItem item) {
        this.ref = item.ref().value();
        this.itemIndex = item.index();
        this.productId = item.productId().value();
    }

    /** Names the product of an item without a valid code, in the database of its brand. */
    void concernProduct(ProductId id) {
        this.productId = id.value();
    }

    /** The item's batch, or "" when the item is not known. */
    public BatchRef ref() {
        return new BatchRef(ref);
    }

    /** The item's index in its batch, or -1. */
    public int itemIndex() {
        return itemIndex;
    }

    /** The item's product; "" for the operators' reports. */
    public ProductId productId() {
        return new ProductId(productId);
    }

    /** Stores how to contact the consumer; it is deleted when the report is closed. */
    void reach(String contact, Language language) {
        this.contact = contact;
        this.language = language.tag();
    }

    void become(ProblemReportStatus status, String answer, long now) {
        if (!answer.equals(this.answer) && !contact.isEmpty()) {
            answerDueTo = contact;
        }
        this.status = status;
        this.answer = answer;
        this.changedAt = now;
        if (status == ProblemReportStatus.CLOSED) {
            this.contact = "";
        }
    }

    /** Empty if no answer waits for its letter, or the contact is no mail address. */
    Optional<MailRecipient> recipientOfAnswer() {
        return MailRecipient.read(answerDueTo, new Language(language)).filter(any -> !answer.isEmpty());
    }

    void comeFrom(int hash) {
        sourceHash = hash;
    }

    int sourceHash() {
        return sourceHash;
    }

    void takeUp(long bytes) {
        storedBytes = bytes;
    }

    /** Whether the consumer's words, photos and contact are erased. */
    public boolean isErased() {
        return erased == 1;
    }

    public String id() {
        return id;
    }

    public String reference() {
        return reference;
    }

    public Subject subject() {
        return new Subject(gtin, serial, seen);
    }

    public ProblemReportDescription words() {
        return new ProblemReportDescription(kind, details, shop, region, city);
    }

    /** How to contact the consumer, or "". */
    public String contact() {
        return contact;
    }

    public ProblemReportStatus status() {
        return status;
    }

    /** The organisation's answer for the consumer, or "". */
    public String answer() {
        return answer;
    }

    /** Milliseconds since 1970, UTC. */
    public long reportedAt() {
        return reportedAt;
    }

    /** Milliseconds since 1970, UTC. */
    public long changedAt() {
        return changedAt;
    }
}
