package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochDayConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.app.supply.trace.TraceOrigin;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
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
    private String items;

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

    @SuppressWarnings("NullAway.Init")
    protected QualityClaim() {}

    /** @param share the goods of the notice that this supplier made */
    QualityClaim(
            String id,
            String noticeId,
            String partyId,
            List<TraceOrigin.Stretch> share,
            LocalDate dueDay,
            String sentBy,
            Instant now) {
        this.id = id;
        this.noticeId = noticeId;
        this.partyId = partyId;
        this.items = share.stream().map(TraceOrigin.Stretch::name).collect(Collectors.joining(", "));
        this.state = QualityClaimView.State.SENT;
        this.dueDay = dueDay;
        this.sentBy = sentBy;
        this.sentAt = now;
        this.changedAt = now;
    }

    void answer(boolean accepted, String words, String byName, Instant now) {
        state = accepted ? QualityClaimView.State.ACCEPTED : QualityClaimView.State.DECLINED;
        answer = words;
        answeredByName = byName;
        changedAt = now;
    }

    String getNoticeId() {
        return noticeId;
    }

    /** The id of the manufacturer's account. */
    String getSentBy() {
        return sentBy;
    }
}
