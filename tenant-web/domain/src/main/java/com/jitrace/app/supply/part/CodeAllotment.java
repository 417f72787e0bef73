package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;

/** How many codes of a part number a supplier may draw from the manufacturer's quota in total. */
@Entity
@Table(name = "part_allotment")
public class CodeAllotment {
    @Id
    private String id;

    private String partyId;
    private String productId;
    private long granted;
    private String sources = "";
    private boolean marks;
    private String grantedBy;
    private long grantedAt;

    @SuppressWarnings("NullAway.Init")
    protected CodeAllotment() {}

    CodeAllotment(String id, PartyId partyId, ProductId productId) {
        this.id = id;
        this.partyId = partyId.value();
        this.productId = productId.value();
        this.grantedBy = "";
    }

    void grant(long codes, String account, long now) {
        granted = codes;
        grantedBy = account;
        grantedAt = now;
    }

    String id() {
        return id;
    }

    /** The supplier's party. */
    public PartyId partyId() {
        return new PartyId(partyId);
    }

    public ProductId productId() {
        return new ProductId(productId);
    }

    /** Most codes in total, including those already drawn. */
    public long granted() {
        return granted;
    }

    /** Account of the manufacturer's administrator in whose name drawn codes are issued. */
    String grantedBy() {
        return grantedBy;
    }

    /** Milliseconds since 1970, UTC. */
    public long grantedAt() {
        return grantedAt;
    }

    /** The GTINs of the goods that the supplier may deliver as this part under their maker's codes. */
    public List<String> sources() {
        return sources.isEmpty() ? List.of() : List.of(sources.split(" "));
    }

    /** Whether the parts carry the supplier's own serial numbers or marks, so that its sheets need no labels. */
    public boolean hasMarks() {
        return marks;
    }

    void setMarks(boolean marks) {
        this.marks = marks;
    }

    void approve(List<String> gtins) {
        sources = String.join(" ", gtins);
    }
}
