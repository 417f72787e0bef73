package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.serial.Adoption;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialIndexRepository;
import com.jitrace.app.goods.serial.store.SerialSecret;
import com.jitrace.app.goods.serial.store.SerialTexts;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Spelling;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** Gives a manufacturer's unprinted items a supplier's labels or marks as their serials. The caller has checked that these are supplied to it. */
@ApplicationScoped
public class AdoptingLabels {
    /**
     * The labels for one new batch.
     *
     * @param gtin their maker's
     * @param texts codes or serials
     */
    public record ForeignLabels(String ref, String gtin, SerialForm form, List<String> texts) {}

    private final UnitOfWork unitOfWork;
    private final AdoptionWriter writer;
    private final SerialTexts texts;

    @Inject
    AdoptingLabels(UnitOfWork unitOfWork, AdoptionWriter writer, SerialTexts texts) {
        this.unitOfWork = unitOfWork;
        this.writer = writer;
        this.texts = texts;
    }

    /** How the marks of a supplier's sheet are adopted. */
    public static final SerialForm OF_MARKS = new SerialForm(false, false);

    /** The mark in a cell of such a sheet; empty after a fault. */
    public static Optional<PrintedSerial> readMark(int row, String cell, Consumer<FieldFault> faults) {
        try {
            return Optional.of(new PrintedSerial(
                    "", OF_MARKS.read("", row, Spelling.plain(cell)).text()));
        } catch (NotAdopted e) {
            faults.accept(e.fault);
            return Optional.empty();
        }
    }

    /** Those of these marks that would also name another item of the brand, with or without a GTIN. */
    public Set<PrintedSerial> taken(Session session, OrganisationId brand, Set<PrintedSerial> marks) {
        return texts.secret(session, brand)
                .map(secret -> {
                    Set<PrintedSerial> taken = new HashSet<>(new SerialIndexRepository(session).taken(secret, marks));
                    new SerialIndexRepository(session)
                            .find(secret, marks)
                            .forEach(one ->
                                    taken.add(new PrintedSerial("", one.serial().text())));
                    return taken;
                })
                .orElse(Set.of());
    }

    /** Call it before the transaction that adopts. */
    public void prepare(OrganisationId brand) {
        writer.secret(brand);
    }

    /** Under the lock of the brand's quota. After a fault the transaction must be rolled back. */
    public Optional<FieldFault> adopt(
            Session session, SignedIn issuer, Product part, String supplier, ForeignLabels labels) {
        Adoption adoption = new Adoption(
                labels.ref(),
                unitOfWork.newId(),
                part.id(),
                labels.gtin(),
                labels.form().withGtin(),
                !labels.form().random(),
                supplier,
                labels.texts().size(),
                Adoption.Stage.UPLOADING,
                unitOfWork.now());
        List<SerialRow> rows = IntStream.range(0, adoption.count())
                .mapToObj(item -> new SerialRow(item + 1, labels.texts().get(item)))
                .toList();
        try {
            writer.write(
                    session,
                    texts.secret(session, issuer.organisation()).orElseThrow(),
                    adoption,
                    new AdoptionRights.Right(part, issuer, supplier, false),
                    rows);
            return Optional.empty();
        } catch (NotAdopted e) {
            return Optional.of(e.fault);
        }
    }

    /** These items are no longer found by their labels, which can then be adopted again. Returns those that were still found. */
    public BitSet forget(Session session, OrganisationId brand, String ref, BitSet items) {
        BitSet found = new BitSet();
        new SerialAdoptionRepository(session)
                .find(ref)
                .filter(one -> one.state() == Adoption.Stage.SENT)
                .ifPresent(adoption -> {
                    SerialSecret secret = texts.secret(session, brand).orElseThrow();
                    List<String> labels = items.stream()
                            .mapToObj(item ->
                                    texts.ofItem(session, brand, adoption, item).text())
                            .toList();
                    SerialIndexRepository index = new SerialIndexRepository(session);
                    index.find(secret, labels.stream().map(adoption::serial).toList()).stream()
                            .filter(one -> one.ref().equals(ref))
                            .forEach(one -> found.set(one.index()));
                    index.delete(ref, labels.stream().map(secret.hasher()).toList());
                });
        return found;
    }
}
