package com.jitrace.app.sync.readmodel;

import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;

/** The row for items first…last of a batch that are all in one state; {@link Run} is the value. Only {@link RunBuffer} writes it. */
@Entity
@Table(name = "rm_run")
public class ItemRun {
    /** Batch and first index. */
    @Embeddable
    public record Id(String ref, int firstIndex) implements Serializable {}

    @EmbeddedId
    private Id id;

    private int lastIndex;
    private String status;
    private String custodian;
    private String addressee;
    private String region;
    private String place;
    private String unit;
    private String lot;

    @SuppressWarnings("NullAway.Init")
    protected ItemRun() {}

    public String ref() {
        return id.ref();
    }

    public Run run() {
        return new Run(id.firstIndex(), lastIndex, state());
    }

    private ItemState state() {
        return new ItemState(status, new ItemState.Custody(custodian, addressee, place), region, unit, lot);
    }
}
