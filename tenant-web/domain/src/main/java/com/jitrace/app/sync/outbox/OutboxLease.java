package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.WorkLease;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** Which web node sends an organisation's outbox, and when its lease ends; one row. */
@Entity
@Table(name = "outbox_lease")
public class OutboxLease {
    static final int ONLY = 1;

    @Id
    private int id;

    @Embedded
    @AttributeOverride(name = "until", column = @Column(name = "lease_until"))
    private WorkLease lease = new WorkLease();

    protected OutboxLease() {}

    WorkLease lease() {
        return lease;
    }
}
