package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.text.ItemNumberRange;
import java.util.Locale;

/** What a file belongs to. */
public sealed interface AttachmentSubject {
    default boolean overlaps(AttachmentSubject other) {
        return equals(other);
    }

    /** Neighbouring items of one batch. */
    record Items(BatchRef ref, int first, int last) implements AttachmentSubject {
        @Override
        public boolean overlaps(AttachmentSubject other) {
            return other instanceof Items items && range().overlaps(items.range());
        }

        private ItemNumberRange range() {
            return new ItemNumberRange(ref, first, last);
        }

        /** Like {@code 7F3KQ/0-11}. */
        public String name() {
            return range().name();
        }
    }

    /**
     * The records of one maker, part number and lot. Nobody attaches a file to them: its file is the certificate that they name.
     *
     * @param lot as the records have it, or ""
     */
    record RecordedLot(PartyId maker, ProductId product, String lot) implements AttachmentSubject {
        static RecordedLot of(StoredPartRecord record) {
            return new RecordedLot(record.authorParty(), record.productId(), record.lot());
        }
    }

    /** One of the brand's production lots. */
    record ProductionLot(String id) implements AttachmentSubject {}

    /**
     * The parts, of any part number, whose records by this party name this lot.
     *
     * @param number in capitals
     */
    record Heat(PartyId maker, String number) implements AttachmentSubject {
        public Heat {
            number = LotRepository.tidy(number).toUpperCase(Locale.ROOT);
        }

        /** A record without a heat has it as its lot, and the record of several pieces may have it as its serial. */
        static Heat of(StoredPartRecord record) {
            if (!record.heat().isEmpty()) {
                return new Heat(record.authorParty(), record.heat());
            }
            return new Heat(
                    record.authorParty(),
                    record.lot().isEmpty() && record.last() > record.first() ? record.serial() : record.lot());
        }
    }
}
