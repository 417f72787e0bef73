package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.SaltedOpening;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A part's record with the opening of its commitment: an own record, or a copy that came with a shipment. */
@Entity
@Table(name = "part_record")
public class StoredPartRecord {
    @Id
    private String commitment;

    private String subject;
    private String ref;
    private int firstIndex;
    private int lastIndex;
    private String productId;
    private String authorParty;
    private String serial;
    private String lot;
    private String heat;
    private byte[] salt;
    private String content;
    private long outboxId;
    private long writtenAt;

    @SuppressWarnings("NullAway.Init")
    protected StoredPartRecord() {}

    public StoredPartRecord(
            PartMeasurementRecord record,
            PartMeasurementRecord.Committed committed,
            PartyId authorParty,
            long outboxId,
            long now) {
        this.commitment = committed.commitment();
        this.subject = record.subject();
        this.ref = record.ref().value();
        this.firstIndex = record.first();
        this.lastIndex = record.last();
        this.productId = record.product().value();
        this.authorParty = authorParty.value();
        this.serial = record.serial();
        this.lot = record.lot();
        this.heat = record.heat();
        this.salt = committed.opening().salt();
        this.content = committed.content().toString();
        this.outboxId = outboxId;
        this.writtenAt = now;
    }

    /** A copy for another organisation's database, without the reference to an outbox row. */
    public StoredPartRecord copy() {
        StoredPartRecord copy = new StoredPartRecord();
        copy.commitment = commitment;
        copy.subject = subject;
        copy.ref = ref;
        copy.firstIndex = firstIndex;
        copy.lastIndex = lastIndex;
        copy.productId = productId;
        copy.authorParty = authorParty;
        copy.serial = serial;
        copy.lot = lot;
        copy.heat = heat;
        copy.salt = salt.clone();
        copy.content = content;
        copy.writtenAt = writtenAt;
        return copy;
    }

    /** 64 hex digits, as in the document field of the commission entry on the chain. */
    public String commitment() {
        return commitment;
    }

    /** The item's name ({@code ref/index}), or for a lot the items of one batch ({@code ref/first-last}). */
    public String subject() {
        return subject;
    }

    /** The five symbols that identify the items' batch. */
    public BatchRef ref() {
        return new BatchRef(ref);
    }

    /** The first item's index in its batch. */
    public int first() {
        return firstIndex;
    }

    /** The last item's index in its batch. */
    public int last() {
        return lastIndex;
    }

    public ProductId productId() {
        return new ProductId(productId);
    }

    /** Present if the customer has signed it for its supplier. */
    public Optional<PartRecordOrigin> entered() {
        return PartRecordOrigin.of(content());
    }

    /** For a record that was stored before its entry could be sent. */
    public void sentWith(long submission) {
        outboxId = submission;
    }

    /** The party that wrote the record, or the supplier for which it was {@linkplain #entered entered}. */
    public PartyId authorParty() {
        return new PartyId(authorParty);
    }

    public String serial() {
        return serial;
    }

    /** The maker's number of the lot, or "". */
    public String lot() {
        return lot;
    }

    /** The heat that its lot was made from, or "". */
    public String heat() {
        return heat;
    }

    /** The SHA-256 of the certificate that it names, or "". */
    public String certificate() {
        return content().optionalText("certificate").orElse("");
    }

    /** Row of this organisation's outbox; 0 when another organisation wrote the record. */
    public long outboxId() {
        return outboxId;
    }

    /** Milliseconds since 1970, UTC. */
    public long writtenAt() {
        return writtenAt;
    }

    /** The committed JSON, with commitments in place of sealed values. */
    public CanonicalJson content() {
        return CanonicalJson.parse(content.getBytes(StandardCharsets.UTF_8));
    }

    /** Salt and content, with which the record can be checked against the chain. */
    public SaltedOpening opening() {
        return new SaltedOpening(salt, content.getBytes(StandardCharsets.UTF_8));
    }
}
