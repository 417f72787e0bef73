package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A print order as it is stored and changed. {@link PrintOrder} shows it together with its approval and its job. */
@Entity
@Table(name = "print_order")
@DynamicUpdate
public class PrintOrderEntity {
    @Id
    private String id;

    @Column(updatable = false)
    private String ref;

    /** As {@link ItemRanges} writes them. */
    @Column(updatable = false)
    private String items;

    /** A copy, so that what was approved is printed. */
    @Column(updatable = false)
    private String design;

    @Column(updatable = false)
    @Enumerated(EnumType.STRING)
    private LabelFormat fileFormat;

    @Column(updatable = false)
    private int perFile;

    @Column(updatable = false)
    private String lot;

    /** A partner's party; none when the brand prints itself. */
    @Column(updatable = false)
    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String printer;

    @Column(updatable = false)
    private String note;

    @Column(updatable = false)
    private String approvalId;

    @Column(updatable = false)
    @Convert(converter = EpochMillisConverter.class)
    private Instant orderedAt;

    /** A label with a sample code, as SVG. */
    private String preview;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String jobId;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String sha256;

    private boolean downloadOpen;
    private int downloads;
    private boolean withdrawn;

    /** 0 until the first report. */
    private int reportNumber;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String wasted;

    private boolean accepted;

    @SuppressWarnings("NullAway.Init")
    protected PrintOrderEntity() {}

    PrintOrderEntity(
            String id,
            PrintRequest request,
            LabelDesign design,
            ItemSet items,
            String preview,
            String approvalId,
            Instant orderedAt) {
        this.id = id;
        this.ref = request.ref().value();
        this.items = ItemRanges.text(items);
        this.design = design.stored();
        this.fileFormat = request.format();
        this.perFile = request.labelsPerFile();
        this.lot = request.lot();
        this.printer = request.printer().isEmpty() ? null : request.printer().value();
        this.note = request.note();
        this.preview = preview;
        this.approvalId = approvalId;
        this.orderedAt = orderedAt;
    }

    /** The archive that this job writes can be downloaded once. */
    void startWriting(String job) {
        jobId = job;
        openDownload();
    }

    void finishWriting(String archiveSha256, String printedLabel) {
        sha256 = archiveSha256;
        preview = printedLabel;
    }

    void openDownload() {
        downloadOpen = true;
    }

    void closeDownload() {
        downloadOpen = false;
    }

    void countDownload() {
        downloads++;
    }

    void withdraw() {
        withdrawn = true;
    }

    /** Replaces an earlier report. */
    void report(ItemSet wastedItems) {
        wasted = wastedItems.isEmpty() ? null : ItemRanges.text(wastedItems);
        reportNumber++;
    }

    void acceptReport() {
        accepted = true;
    }

    String getId() {
        return id;
    }
}
