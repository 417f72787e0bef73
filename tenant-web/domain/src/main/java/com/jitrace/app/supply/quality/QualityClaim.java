package com.jitrace.app.supply.quality;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochDayConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.persistence.Convert;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.time.LocalDate;
import java.util.stream.Collectors;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A manufacturer's quality notice as sent to one supplier, and the answer. Both sides see it as a {@link QualityClaimView}. */
@Entity
@Table(name = "quality_claim")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // Hibernate stores the fields, and lists read them by SQL
public class QualityClaim {
    @Id
    private String id;

    private String noticeId;
    private String partyId;
    private String items = "";

    @Enumerated(EnumType.STRING)
    private QualityClaimView.State state;

    @Convert(converter = EpochDayConverter.class)
    private LocalDate dueDay;

    private String sentBy;

    @Convert(converter = EpochMillisConverter.class)
    private Instant sentAt;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String answer;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String answeredByName;

    @Convert(converter = EpochMillisConverter.class)
    private Instant changedAt;

    private String lots = "";

    @Embedded
    private CorrectiveMeasures measures = CorrectiveMeasures.NONE;

    @Enumerated(EnumType.STRING)
    private QualityClaimView.Via answeredVia = QualityClaimView.Via.ACCOUNT;

    private int corrections;

    @SuppressWarnings("NullAway.Init")
    protected QualityClaim() {}

    /** @param share the goods of the notice that this supplier made */
    QualityClaim(
            String id,
            String noticeId,
            PartyId partyId,
            QualityClaimShareFinder.Share share,
            LocalDate dueDay,
            String sentBy,
            Instant now) {
        this.id = id;
        this.noticeId = noticeId;
        this.partyId = partyId.value();

        this.state = QualityClaimView.State.SENT;
        this.dueDay = dueDay;
        this.sentBy = sentBy;
        this.sentAt = now;
        this.changedAt = now;
        cover(share);
    }

    void cover(QualityClaimShareFinder.Share share) {
        items = TraceOrigin.of(share.items()).items().stream()
                .map(ItemNumberRange::name)
                .collect(Collectors.joining(", "));
        lots = share.lots();
    }

    boolean awaitsAnswer() {
        return state == QualityClaimView.State.SENT || state == QualityClaimView.State.READ;
    }

    /** A supplier's own answer is final. One that the manufacturer entered can be corrected by either side. */
    boolean isAnswerable() {
        return awaitsAnswer() || answeredVia == QualityClaimView.Via.ENTERED;
    }

    void answer(QualityClaimAnswer given, String byName, QualityClaimView.Via via, Instant now) {
        corrections += awaitsAnswer() ? 0 : 1;
        state = given.accepted() ? QualityClaimView.State.ACCEPTED : QualityClaimView.State.DECLINED;
        answer = given.words();
        measures = given.measures();
        answeredVia = via;
        answeredByName = byName;
        changedAt = now;
    }

    PartyId getPartyId() {
        return new PartyId(partyId);
    }

    int getCorrections() {
        return corrections;
    }

    String getNoticeId() {
        return noticeId;
    }

    /** The id of the manufacturer's account. */
    String getSentBy() {
        return sentBy;
    }
}
