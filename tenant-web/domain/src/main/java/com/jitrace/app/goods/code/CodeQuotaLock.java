package com.jitrace.app.goods.code;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The row that a transaction locks while it reserves codes. */
@Entity
@Table(name = "code_quota")
public class CodeQuotaLock {

    @Id
    int id;

    protected CodeQuotaLock() {}
}
