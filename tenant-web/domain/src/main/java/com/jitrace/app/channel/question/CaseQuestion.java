package com.jitrace.app.channel.question;

import static com.jitrace.app.organisation.persistence.ZeroAsNullMillisConverter.millis;
import static java.util.Objects.requireNonNullElse;

import com.jitrace.app.channel.casefacts.CaseItemGroup;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.app.organisation.persistence.ZeroAsNullMillisConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A brand's question as it is stored, in the brand's database and as a copy in its partner's. Both see it as a {@link PartnerCaseQuestion}. */
@Entity
@Table(name = "case_question")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // Hibernate stores the fields, and queries read them
public class CaseQuestion {
    /** Stands for the alert in the partner's copy, which does not tell of the brand's cases. */
    static final long RECEIVED = 0;

    @Id
    private String id;

    @Column(updatable = false)
    private long alertId;

    /** The id of an account; none in the partner's copy. */
    @Column(updatable = false)
    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String askedBy;

    @Column(updatable = false)
    private String party;

    @Column(updatable = false)
    private String brandName;

    /** None when the brand sent only its words. */
    @Column(updatable = false)
    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String productName;

    @Column(updatable = false)
    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String lot;

    @Column(updatable = false)
    private int items;

    @Column(updatable = false)
    private String words;

    @Column(updatable = false)
    @Convert(converter = EpochMillisConverter.class)
    private Instant askedAt;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String answer;

    @Convert(converter = ZeroAsNullMillisConverter.class)
    private @Nullable Instant answeredAt;

    @SuppressWarnings("NullAway.Init")
    protected CaseQuestion() {}

    private CaseQuestion(PartnerCaseQuestion question, long alertId, @Nullable String askedBy) {
        PartnerCaseQuestion.AskedGoods goods = question.goods();
        this.id = question.id();
        this.alertId = alertId;
        this.askedBy = askedBy;
        this.party = question.party().value();
        this.brandName = question.brand();
        this.productName = goods.product().isEmpty() ? null : goods.product();
        this.lot = goods.lot().isEmpty() ? null : goods.lot();
        this.items = goods.items();
        this.words = question.words();
        this.askedAt = Instant.ofEpochMilli(question.askedAt());
    }

    static CaseQuestion asked(PartnerCaseQuestion question, long alertId, String accountId) {
        return new CaseQuestion(question, alertId, accountId);
    }

    static CaseQuestion received(PartnerCaseQuestion question) {
        return new CaseQuestion(question, RECEIVED, null);
    }

    /** A question is answered once: false when it has an answer already. */
    boolean answer(String answerWords, Instant at) {
        if (answeredAt != null) {
            return false;
        }
        answer = answerWords;
        answeredAt = at;
        return true;
    }

    String getId() {
        return id;
    }

    PartnerCaseQuestion withLines(List<CaseItemGroup> lines) {
        return new PartnerCaseQuestion(
                id,
                new PartyId(party),
                brandName,
                new PartnerCaseQuestion.AskedGoods(
                        requireNonNullElse(productName, ""), requireNonNullElse(lot, ""), items, lines),
                words,
                askedAt.toEpochMilli(),
                requireNonNullElse(answer, ""),
                millis(answeredAt));
    }
}
