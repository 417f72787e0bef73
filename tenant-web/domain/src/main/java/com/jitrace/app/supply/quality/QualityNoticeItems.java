package com.jitrace.app.supply.quality;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;

/** Neighbouring items that a notice covers. */
@Entity
@Table(name = "quality_notice_item")
public class QualityNoticeItems {
    /** The notice and the number of the row within it. */
    @Embeddable
    public record Id(String noticeId, int place) implements Serializable {}

    @EmbeddedId
    private Id id;

    private String tellingId;
    private String ref;
    private int firstIndex;
    private int lastIndex;

    @SuppressWarnings("NullAway.Init")
    protected QualityNoticeItems() {}

    QualityNoticeItems(String notice, int place, String telling, ItemNumberRange items) {
        this.id = new Id(notice, place);
        this.tellingId = telling;
        this.ref = items.ref().value();
        this.firstIndex = items.first();
        this.lastIndex = items.last();
    }

    /** Id of the delivery to the manufacturer that owns them, or "" when this organisation handles the notice itself. */
    String telling() {
        return tellingId;
    }

    ItemNumberRange stretch() {
        return new ItemNumberRange(new BatchRef(ref), firstIndex, lastIndex);
    }
}
