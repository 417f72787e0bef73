package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** A batch of codes on the chain. */
@Entity
@Table(name = "rm_batch")
public class CertifiedBatch {
    @Id
    private String ref;

    private String brand;
    private String productId;
    private String licenceId;
    private int count;
    private long height;
    private long blockTime;
    private long leafIndex;

    @SuppressWarnings("NullAway.Init")
    protected CertifiedBatch() {}

    public CertifiedBatch(
            String ref,
            String brand,
            String productId,
            String licenceId,
            int count,
            long height,
            long blockTime,
            long leafIndex) {
        this.ref = ref;
        this.brand = brand;
        this.productId = productId;
        this.licenceId = licenceId;
        this.count = count;
        this.height = height;
        this.blockTime = blockTime;
        this.leafIndex = leafIndex;
    }

    /** The products of those of these batches that the organisation has issued. */
    public static Map<String, String> productsByRef(Session session, Set<String> refs) {
        return refs.isEmpty()
                ? Map.of()
                : Sql.of("SELECT ref, product_id FROM rm_batch WHERE ref IN (?)", refs)
                        .list(session, row -> Map.entry(row.getString(1), row.getString(2)))
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public String ref() {
        return ref;
    }

    public String brand() {
        return brand;
    }

    public String productId() {
        return productId;
    }

    public String licenceId() {
        return licenceId;
    }

    public int count() {
        return count;
    }

    public long height() {
        return height;
    }

    public long blockTime() {
        return blockTime;
    }

    /** Index of the issue entry in the log. */
    public long leafIndex() {
        return leafIndex;
    }
}
