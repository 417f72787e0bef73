package com.jitrace.app.goods.despatch;

import static com.jitrace.app.organisation.persistence.ZeroAsNullMillisConverter.millis;
import static java.util.Objects.requireNonNullElse;

import com.jitrace.app.goods.movement.command.DespatchAdvice.AdviceLine;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.app.organisation.persistence.ZeroAsNullMillisConverter;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A despatch as its sender or its receiver stores and changes it. Lists and pages get it as a {@link Despatch}. */
@Entity
@Table(name = "despatch")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // Hibernate stores the fields, and queries read them
public class DespatchEntity {
    private static final Jsonb JSON = JsonbBuilder.create();

    /**
     * What the receiver has counted.
     *
     * @param height the receiver's last block at its first count
     * @param at milliseconds since 1970; 0 before the first count
     */
    record Count(ItemSet pieces, int unidentified, long height, long at) {
        static final Count NONE = new Count(ItemSet.NONE, 0, 0, 0);
    }

    @Id
    private String id;

    @Column(updatable = false)
    private boolean byUs;

    @Column(updatable = false)
    private String sender;

    @Column(updatable = false)
    private String receiver;

    /** Of the despatch advice; none when there is only an order number. */
    @Column(updatable = false)
    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String number;

    /** One number in each line. */
    private String orders;

    /** As JSON, like the differences. */
    private String adviceLines;

    /** A range like 7F3KQ/0-99 in each line, like what is counted. */
    private String shipped;

    private String counted;

    private int unidentified;

    private long countedHeight;

    @Convert(converter = ZeroAsNullMillisConverter.class)
    private @Nullable Instant countedAt;

    private String differences;

    private boolean differs;

    private int revision;

    @Column(updatable = false)
    @Convert(converter = EpochMillisConverter.class)
    private Instant createdAt;

    @Column(updatable = false)
    @Convert(converter = EpochMillisConverter.class)
    private Instant changedAt;

    /** {@link DespatchRepository#open} adds the rows. */
    @SuppressWarnings("NullAway.Init")
    protected DespatchEntity() {}

    void addOrders(List<String> numbers) {
        replaceOrders(Stream.concat(orders.lines(), numbers.stream()).distinct().toList());
    }

    void replaceOrders(List<String> numbers) {
        orders = String.join("\n", numbers);
    }

    void announce(List<AdviceLine> lines) {
        adviceLines = JSON.toJson(lines);
    }

    /**
     * Counts add up, because a despatch may come in several loads.
     *
     * @param missing taken out of earlier counts too
     * @param withoutCodes the number of items that are not known by their codes; a repeated count does not double it
     * @param height of the receiver's last block; only the first count asks for it
     */
    void addCount(ItemSet came, ItemSet missing, int withoutCodes, LongSupplier height, Instant now) {
        counted = written(countedPieces().or(came).without(missing));
        unidentified = Math.max(unidentified, withoutCodes);
        if (countedAt == null) {
            countedHeight = height.getAsLong();
        }
        countedAt = now;
    }

    /** Takes the goods that were not shipped out of the count. */
    void removeSurplus() {
        counted = written(countedPieces().and(ItemSet.of(stretches(shipped))));
        unidentified = 0;
    }

    /**
     * Stores the result of a comparison, and returns whether the differences have changed.
     *
     * @param comparedCountAt as in {@link Count}; a later count keeps its time
     */
    boolean compared(ItemSet shippedPieces, long comparedCountAt, List<DespatchDifference> found) {
        shipped = written(shippedPieces);
        if (comparedCountAt > millis(countedAt)) {
            countedAt = Instant.ofEpochMilli(comparedCountAt);
        }
        if (storedDifferences().equals(found)) {
            return false;
        }
        differences = JSON.toJson(found);
        differs = !found.isEmpty();
        revision++;
        return true;
    }

    String getId() {
        return id;
    }

    boolean isByUs() {
        return byUs;
    }

    Count count() {
        return new Count(countedPieces(), unidentified, countedHeight, millis(countedAt));
    }

    /** Its present values, which later changes leave as they are. */
    Despatch snapshot() {
        return new Despatch(
                id,
                byUs,
                sender,
                new PartyId(receiver),
                requireNonNullElse(number, ""),
                orders.lines().toList(),
                List.of(JSON.fromJson(adviceLines, AdviceLine[].class)),
                stretches(shipped),
                millis(countedAt),
                storedDifferences(),
                revision,
                createdAt.toEpochMilli(),
                changedAt.toEpochMilli());
    }

    private ItemSet countedPieces() {
        return ItemSet.of(stretches(counted));
    }

    private List<DespatchDifference> storedDifferences() {
        return List.of(JSON.fromJson(differences, DespatchDifference[].class));
    }

    private static String written(ItemSet pieces) {
        return pieces.stretches().stream()
                .map(one -> one.ref() + "/" + one.first() + "-" + one.last())
                .collect(Collectors.joining("\n"));
    }

    private static List<ItemNumberRange> stretches(String written) {
        return written.lines()
                .map(line -> line.split("[/-]", 3))
                .map(parts -> new ItemNumberRange(
                        new BatchRef(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2])))
                .toList();
    }
}
