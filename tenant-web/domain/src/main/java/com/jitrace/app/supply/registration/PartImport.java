package com.jitrace.app.supply.registration;

import com.jitrace.chain.merkle.Hash;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An uploaded file of records, which a job writes once. */
@Entity
@Table(name = "part_import")
public class PartImport {
    @Id
    private String id;

    private String productId;
    private String fileHash;
    private String content;
    private @Nullable String commitKey;
    private @Nullable String jobId;
    private int doneRows;
    private String submissions;
    private String createdBy;
    private long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected PartImport() {}

    PartImport(String id, String productId, String fileHash, RecordFile file, String createdBy, long now) {
        this.id = id;
        this.productId = productId;
        this.fileHash = fileHash;
        this.content = file.text();
        this.submissions = "";
        this.createdBy = createdBy;
        this.createdAt = now;
    }

    public String id() {
        return id;
    }

    /** The part number of all its rows. */
    public String productId() {
        return productId;
    }

    /** SHA-256 of the uploaded file, hex. */
    public String fileHash() {
        return fileHash;
    }

    RecordFile file() {
        return RecordFile.parse(content);
    }

    /** A corrected table is another file, so its rows can follow those of the uploaded one. */
    void corrected(RecordFile file) {
        content = file.text();
        fileHash = Hash.over(content.getBytes(StandardCharsets.UTF_8)).hex();
    }

    /** Marks the file as committed; its key prevents a second commit of the same file for the same part number. */
    void committedBy(String job) {
        commitKey = commitKeyToBe();
        jobId = job;
    }

    String commitKeyToBe() {
        return productId + ":" + fileHash;
    }

    /** The job was given up. The file can then be committed again, for the parts that are not registered yet. */
    void givenUp() {
        commitKey = null;
    }

    public boolean isCommitted() {
        return commitKey != null;
    }

    /** The job that writes the records, or "". */
    public String jobId() {
        return jobId == null ? "" : jobId;
    }

    /** Records written so far. */
    public int doneRows() {
        return doneRows;
    }

    void wrote(int rows, long submission) {
        doneRows += rows;
        submissions = submissions.isEmpty() ? String.valueOf(submission) : submissions + " " + submission;
    }

    public List<Long> submissions() {
        return Arrays.stream(submissions.split(" "))
                .filter(one -> !one.isEmpty())
                .map(Long::valueOf)
                .toList();
    }

    String createdBy() {
        return createdBy;
    }

    long createdAt() {
        return createdAt;
    }
}
