package com.jitrace.app.goods.mark;

import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A brand's statement about its goods, as it is stored. {@link GoodsMarkDetails} shows it with the number of its items. */
@Entity
@Table(name = "goods_mark")
@DynamicUpdate
public class GoodsMarkEntity {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    @Column(updatable = false)
    @Enumerated(EnumType.STRING)
    private GoodsMarkKind mark;

    /** If it is about all items of a product. */
    @Column(updatable = false)
    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String productId;

    @Column(updatable = false)
    private String title;

    @Column(updatable = false)
    private String words;

    @Column(updatable = false)
    private String who;

    @Column(updatable = false)
    @Convert(converter = EpochMillisConverter.class)
    private Instant markedAt;

    /** Milliseconds since 1970; 0 while it is in force. */
    private long liftedAt;

    @SuppressWarnings("NullAway.Init")
    protected GoodsMarkEntity() {}

    @SuppressWarnings("NullAway.Init") // the database gives the id
    GoodsMarkEntity(GoodsMarkDetails marked) {
        this.mark = marked.mark();
        this.productId =
                marked.productId().isEmpty() ? null : marked.productId().value();
        this.title = marked.title();
        this.words = marked.words();
        this.who = marked.who();
        this.markedAt = Instant.ofEpochMilli(marked.markedAt());
    }

    /** A mark that was lifted before keeps that time. */
    void lift(long now) {
        if (isInForce()) {
            liftedAt = now;
        }
    }

    boolean isInForce() {
        return liftedAt == 0;
    }

    long getId() {
        return id;
    }

    String getTitle() {
        return title;
    }
}
