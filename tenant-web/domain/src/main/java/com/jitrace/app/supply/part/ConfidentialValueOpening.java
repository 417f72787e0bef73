package com.jitrace.app.supply.part;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.SaltedOpening;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.charset.StandardCharsets;

/** The opening of a sealed value of a record. Once the row is deleted, the value cannot be recovered. */
@Entity
@Table(name = "part_seal")
public class ConfidentialValueOpening {
    @Id
    private String commitment;

    private String recordCommitment;
    private byte[] salt;
    private String content;

    @SuppressWarnings("NullAway.Init")
    protected ConfidentialValueOpening() {}

    ConfidentialValueOpening(String recordCommitment, SaltedOpening opening) {
        this.commitment = opening.commitment().hex();
        this.recordCommitment = recordCommitment;
        this.salt = opening.salt();
        this.content = new String(opening.canonicalValue(), StandardCharsets.UTF_8);
    }

    public ConfidentialValueOpening copy() {
        return new ConfidentialValueOpening(recordCommitment, opening());
    }

    public String commitment() {
        return commitment;
    }

    String recordCommitment() {
        return recordCommitment;
    }

    SaltedOpening opening() {
        return new SaltedOpening(salt, content.getBytes(StandardCharsets.UTF_8));
    }

    CanonicalJson content() {
        return CanonicalJson.parse(content.getBytes(StandardCharsets.UTF_8));
    }
}
