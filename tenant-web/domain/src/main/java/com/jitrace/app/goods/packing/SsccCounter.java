package com.jitrace.app.goods.packing;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The next serial number for SSCCs under a GS1 company prefix. */
@Entity
@Table(name = "sscc_serial")
public class SsccCounter {
    @Id
    private String prefix;

    private long nextSerial;

    @SuppressWarnings("NullAway.Init")
    protected SsccCounter() {}

    SsccCounter(String prefix) {
        this.prefix = prefix;
    }

    long numbersLeftOf(long all) {
        return Math.max(0, all - nextSerial);
    }

    void skip(long numbers) {
        nextSerial += numbers;
    }

    long take() {
        return nextSerial++;
    }
}
