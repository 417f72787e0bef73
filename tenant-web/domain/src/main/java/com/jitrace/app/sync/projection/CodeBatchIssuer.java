package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The organisation that issued the batch named by the first five symbols of a code; a row of the control database, projected from the chain. */
@Entity
@Table(name = "batch_reference")
public class CodeBatchIssuer {
    @Id
    private String ref;

    private String organisationId;
    private long height;

    @SuppressWarnings("NullAway.Init")
    protected CodeBatchIssuer() {}

    CodeBatchIssuer(BatchRef ref, OrganisationId organisation, long height) {
        this.ref = ref.value();
        this.organisationId = organisation.value();
        this.height = height;
    }

    public BatchRef ref() {
        return new BatchRef(ref);
    }

    public OrganisationId organisation() {
        return new OrganisationId(organisationId);
    }

    public long height() {
        return height;
    }
}
