package com.jitrace.app.supply.quality;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The delivery of a notice to one manufacturer, as a row of the supplier's database. Its id becomes the notice's id at the manufacturer. */
@Entity
@Table(name = "quality_notice_telling")
public class NoticeDelivery {
    @Id
    private String id;

    private String noticeId;
    private String tenantId;
    private String partyId;
    private long toldAt;

    @SuppressWarnings("NullAway.Init")
    protected NoticeDelivery() {}

    NoticeDelivery(String id, String noticeId, OrganisationId tenant, PartyId party) {
        this.id = id;
        this.noticeId = noticeId;
        this.tenantId = tenant.value();
        this.partyId = party.value();
    }

    String id() {
        return id;
    }

    OrganisationId tenant() {
        return new OrganisationId(tenantId);
    }

    /** The supplier's party for this manufacturer. */
    PartyId party() {
        return new PartyId(partyId);
    }

    /** Milliseconds since 1970, UTC; 0 = not delivered yet. */
    long toldAt() {
        return toldAt;
    }

    void told(long now) {
        if (toldAt == 0) {
            toldAt = now;
        }
    }
}
