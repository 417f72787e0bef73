package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.job.Job;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.Nullable;

/** A download of a list of codes: by whom, when, how many, and the file's hash. */
@Entity
@Table(name = "code_download")
public class CodeDownload {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private long id;

    private String ref;
    private String accountId;
    private int rowsGiven;
    private String sha256;
    private long at;
    private String accountName;
    private String fileName;
    private @Nullable String jobId;

    @SuppressWarnings("NullAway.Init")
    protected CodeDownload() {}

    public CodeDownload(BatchRef ref, SignedInUser who, String job, Job.Result file, long at) {
        this.ref = ref.value();
        this.accountId = who.accountId();
        this.accountName = who.displayName();
        this.rowsGiven = Math.toIntExact(file.rows());
        this.sha256 = file.sha256();
        this.fileName = file.name();
        this.jobId = job;
        this.at = at;
    }

    /** A list that was given to a user of another organisation, without a job of this brand; the entry names that organisation. */
    public CodeDownload(BatchRef ref, SignedInUser who, int rows, String sha256, long at) {
        this.ref = ref.value();
        this.accountId = who.accountId();
        this.accountName = who.organisationName();
        this.rowsGiven = rows;
        this.sha256 = sha256;
        this.fileName = ref + ".csv";
        this.at = at;
    }

    /** Names the organisation instead of the person, who is not one of the brand's. */
    public CodeDownload byPartner(String organisation) {
        accountName = organisation;
        return this;
    }

    public String accountName() {
        return accountName;
    }

    public String fileName() {
        return fileName;
    }

    /** The job that made the file; "" when it was made without a job. */
    public String jobId() {
        return jobId == null ? "" : jobId;
    }

    public BatchRef ref() {
        return new BatchRef(ref);
    }

    public String accountId() {
        return accountId;
    }

    public int rowsGiven() {
        return rowsGiven;
    }

    public String sha256() {
        return sha256;
    }

    public long at() {
        return at;
    }
}
