package com.jitrace.app.web.console.trace;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.supply.attachment.AttachmentReader;
import com.jitrace.app.supply.attachment.AttachmentRow;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Shows the files that count for the item of a trace. */
@Named
@RequestScoped
public class AttachmentsView {
    private final Map<String, List<AttachmentRow>> byItem = new HashMap<>();
    private final AttachmentReader attachmentReader;

    @Inject
    AttachmentsView(AttachmentReader attachmentReader) {
        this.attachmentReader = attachmentReader;
    }

    /** @param item like {@code 7F3KQ/12}, or "" */
    public List<AttachmentRow> of(String item) {
        return item.isEmpty() ? List.of() : byItem.computeIfAbsent(item, this::read);
    }

    private List<AttachmentRow> read(String item) {
        ItemReference name = ItemReference.parse(item);
        return attachmentReader.ofItems(new BatchRef(name.batch()), new IndexSpan(name.index(), name.index()));
    }
}
