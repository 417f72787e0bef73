package com.jitrace.app.supply.attachment;

import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.Texts;

/**
 * An attachment with the words for its reader.
 *
 * @param author its name
 * @param maker the name of a heat's maker, or ""
 * @param label of its production lot, or the name of its records' part number, or ""
 * @param isHeld false if records name a file that the brand does not have
 */
public record AttachmentRow(
        FileAttachment attachment, BilingualText kind, String author, String maker, String label, boolean isHeld) {
    /** Like "Heat H4711". */
    public BilingualText subject() {
        return describe(attachment.subject(), label);
    }

    /** The key of the text for its state. */
    public String stateKey() {
        if (attachment.withdrawnAt() > 0) {
            return "attachment.state.withdrawn";
        } else if (!isHeld) {
            return "attachment.state.only-named";
        }
        return attachment.isPending() ? "attachment.state.pending" : "attachment.state.recorded";
    }

    static BilingualText describe(AttachmentSubject subject, String label) {
        return switch (subject) {
            case AttachmentSubject.Items items ->
                BilingualText.by(language -> ItemNumberRange.forPeople(items.name(), Texts.in(language)));
            case AttachmentSubject.ProductionLot any -> BilingualText.of("attachment.of-lot", label);
            case AttachmentSubject.RecordedLot lot ->
                BilingualText.of(
                        lot.lot().isEmpty() ? "attachment.of-records" : "attachment.of-recorded-lot", label, lot.lot());
            case AttachmentSubject.Heat heat -> BilingualText.of("attachment.of-heat", heat.number());
        };
    }
}
