package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.grantor.AccessGrantor;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A download link that works once; only the SHA-256 of its token is stored. */
@Entity
@Table(name = "code_link")
public class CodeDownloadLink {
    @Id
    private String tokenHash;

    private String jobId;
    private String createdBy;
    private long createdAt;
    private long expiresAt;
    private long usedAt;
    private String accountId;
    private int generation;
    private String keyLine;

    @SuppressWarnings("NullAway.Init")
    protected CodeDownloadLink() {}

    CodeDownloadLink(String tokenHash, String jobId, AccessGrantor maker, long now, long expiresAt) {
        this.tokenHash = tokenHash;
        this.jobId = jobId;
        this.createdBy = maker.accountId();
        this.accountId = maker.accountId();
        this.generation = maker.generation();
        this.keyLine = maker.keyLine();
        this.createdAt = now;
        this.expiresAt = expiresAt;
    }

    String jobId() {
        return jobId;
    }

    String createdBy() {
        return createdBy;
    }

    long createdAt() {
        return createdAt;
    }

    AccessGrantor maker() {
        return new AccessGrantor(accountId, generation, keyLine);
    }

    boolean worksAt(long time) {
        return usedAt == 0 && time < expiresAt;
    }

    void used(long now) {
        usedAt = now;
    }
}
