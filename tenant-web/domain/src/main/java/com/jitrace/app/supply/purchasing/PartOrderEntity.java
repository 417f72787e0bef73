package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.persistence.EpochDayConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.app.organisation.persistence.ZeroAsNullDayConverter;
import com.jitrace.app.organisation.persistence.ZeroAsNullMillisConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.time.LocalDate;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** An order of parts as it is stored and changed. {@link PartOrder} shows it with its deliveries. The gates keep its column {@code filled}. */
@Entity
@Table(name = "part_order")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // Hibernate stores the fields, and lists read them by SQL
public class PartOrderEntity {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private long id;

    @Column(updatable = false)
    private String partyId;

    @Column(updatable = false)
    private String productId;

    @Column(updatable = false)
    private String number;

    @Column(updatable = false)
    private int pieces;

    @Column(updatable = false)
    @Convert(converter = EpochDayConverter.class)
    private LocalDate dueDay;

    @Convert(converter = ZeroAsNullDayConverter.class)
    private @Nullable LocalDate promisedDay;

    @Column(updatable = false)
    private String orderedBy;

    @Column(updatable = false)
    @Convert(converter = EpochMillisConverter.class)
    private Instant orderedAt;

    @Convert(converter = ZeroAsNullMillisConverter.class)
    private @Nullable Instant cancelledAt;

    @SuppressWarnings("NullAway.Init")
    protected PartOrderEntity() {}

    PartOrderEntity(PartOrder.Key key, int pieces, LocalDate dueDay, String orderedBy, Instant orderedAt) {
        this.partyId = key.party().value();
        this.productId = key.product().value();
        this.number = key.number();
        this.pieces = pieces;
        this.dueDay = dueDay;
        this.orderedBy = orderedBy;
        this.orderedAt = orderedAt;
    }

    void cancel(Instant now) {
        cancelledAt = now;
    }

    /** Replaces an earlier promise. The due day stays as it was ordered. */
    void promise(LocalDate day) {
        promisedDay = day;
    }

    boolean isPromisedLate() {
        return cancelledAt == null && promisedDay != null && promisedDay.isAfter(dueDay);
    }

    /** The id of the manufacturer's account. */
    String getOrderedBy() {
        return orderedBy;
    }
}
