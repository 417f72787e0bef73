package com.jitrace.app.supply.attachment;

import com.jitrace.app.supply.part.StoredPartRecord;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists the certificates that records name among the manufacturer's files, in its open database. There it can withdraw a wrong one. */
@Dependent
public class RecordCertificateWriter {
    private final AttachmentRepository attachmentRepository;

    @Inject
    RecordCertificateWriter(AttachmentRepository attachmentRepository) {
        this.attachmentRepository = attachmentRepository;
    }

    /** Repeatable. A certificate that is withdrawn from a lot stays so for its later records. */
    public void add(List<StoredPartRecord> records) {
        Map<String, FileAttachment> byId = new LinkedHashMap<>();
        records.stream()
                .map(FileAttachment::ofRecord)
                .filter(one -> !one.file().isEmpty())
                .forEach(one -> byId.putIfAbsent(one.id(), one));
        attachmentRepository.add(List.copyOf(byId.values()), 0);
    }
}
