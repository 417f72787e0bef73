package com.jitrace.app.organisation.partner;

import com.jitrace.app.identifier.PartyId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A partner in a brand's own directory, which is the only place with the names of partners' parties. */
@Entity
@Table(name = "partner")
public class Partner {
    @Id
    private String partyId;

    private String name;

    @SuppressWarnings("NullAway.Init")
    protected Partner() {}

    public PartyId partyId() {
        return new PartyId(partyId);
    }

    public String name() {
        return name;
    }
}
