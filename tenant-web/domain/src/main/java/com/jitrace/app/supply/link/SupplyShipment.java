package com.jitrace.app.supply.link;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** One shipment of goods under their maker's codes, as its sender has it. */
@Entity
@Table(name = "supply_shipment")
@DynamicUpdate
public class SupplyShipment {
    /** The REST API uses the names. */
    public enum SupplyStage {
        SELLING,
        DRAWING,
        /** This lasts while a customer with its own key has not signed. */
        ISSUING,
        REGISTERING,
        SHIPPING,
        SHIPPED,
        /** The sale was undone. */
        FAILED;

        public boolean isOver() {
            return this == SHIPPED || this == FAILED;
        }
    }

    @Id
    private String id;

    /** The sender's own at the customer. */
    @Column(updatable = false)
    private String party;

    @Column(updatable = false)
    private String region;

    @Column(updatable = false)
    private String city;

    /** One in each line. */
    @Column(updatable = false)
    private String orderNumbers;

    @Column(updatable = false)
    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String despatchNumber;

    @Column(updatable = false)
    private String sentBy;

    @Column(updatable = false)
    private String sentByName;

    @Column(updatable = false)
    @Convert(converter = EpochMillisConverter.class)
    private Instant sentAt;

    @Column(updatable = false)
    private int itemCount;

    @Enumerated(EnumType.STRING)
    private SupplyStage stage;

    /** The rows of the outbox that must be final before the next stage, with blanks between them. */
    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String awaited;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String failure;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String failureInChinese;

    @SuppressWarnings("NullAway.Init")
    protected SupplyShipment() {}

    /** @param sale the rows of the outbox that sell the items */
    SupplyShipment(
            String id,
            MovementAction.Supply supply,
            PlaceInput where,
            int itemCount,
            List<Long> sale,
            SignedInUser sender,
            Instant now) {
        this.id = id;
        this.party = supply.party().value();
        this.region = where.region();
        this.city = where.city();
        this.orderNumbers = String.join("\n", supply.advice().orders());
        this.despatchNumber =
                supply.advice().despatch().isEmpty() ? null : supply.advice().despatch();
        this.sentBy = sender.accountId();
        this.sentByName = sender.displayName();
        this.sentAt = now;
        this.itemCount = itemCount;
        this.stage = SupplyStage.SELLING;
        this.awaited = written(sale);
    }

    /** @param awaitedRows of the outbox, which must be final before the stage after this one */
    void reach(SupplyStage next, List<Long> awaitedRows) {
        stage = next;
        awaited = written(awaitedRows);
    }

    void fail(Function<Texts, String> why) {
        reach(SupplyStage.FAILED, List.of());
        failure = why.apply(Texts.in(Language.ENGLISH));
        failureInChinese = why.apply(Texts.in(Language.CHINESE));
    }

    public String getId() {
        return id;
    }

    public PartyId getParty() {
        return new PartyId(party);
    }

    public Optional<String> getDespatchNumber() {
        return Optional.ofNullable(despatchNumber);
    }

    /** The id of an account. */
    String getSentBy() {
        return sentBy;
    }

    String getSentByName() {
        return sentByName;
    }

    public Instant getSentAt() {
        return sentAt;
    }

    public int getItemCount() {
        return itemCount;
    }

    public SupplyStage getStage() {
        return stage;
    }

    /** Why it failed, if it did. */
    public Optional<String> failureIn(Language language) {
        return Optional.ofNullable(language.equals(Language.CHINESE) ? failureInChinese : failure);
    }

    PlaceInput where() {
        return new PlaceInput(region, city);
    }

    public DespatchAdvice advice() {
        return DespatchAdvice.ofOrders(
                orderNumbers.lines().toList(), getDespatchNumber().orElse(""));
    }

    List<Long> awaitedRows() {
        return awaited == null
                ? List.of()
                : Stream.of(awaited.split(" ")).map(Long::valueOf).toList();
    }

    private static @Nullable String written(List<Long> rows) {
        return rows.isEmpty() ? null : rows.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }
}
