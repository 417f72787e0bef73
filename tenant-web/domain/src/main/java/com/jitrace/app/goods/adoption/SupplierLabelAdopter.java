package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialCipher;
import com.jitrace.app.goods.serial.store.SerialIndexRepository;
import com.jitrace.app.goods.serial.store.SerialTextReader;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.SpellingNormaliser;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Gives a manufacturer's unprinted items a supplier's labels or marks as their serials. The caller has checked that these are supplied to it. */
@ApplicationScoped
public class SupplierLabelAdopter {
    /**
     * The labels for one new batch.
     *
     * @param gtin their maker's
     * @param texts codes or serials
     */
    public record ForeignLabels(BatchRef ref, String gtin, SerialListOptions form, List<String> texts) {}

    private final UnitOfWork unitOfWork;
    private final SerialAdoptionWriter serialAdoptionWriter;
    private final SerialTextReader serialTextReader;
    private final SerialAdoptionRepository serialAdoptionRepository;
    private final SerialIndexRepository serialIndexRepository;

    @Inject
    SupplierLabelAdopter(
            UnitOfWork unitOfWork,
            SerialAdoptionWriter serialAdoptionWriter,
            SerialTextReader serialTextReader,
            SerialAdoptionRepository serialAdoptionRepository,
            SerialIndexRepository serialIndexRepository) {
        this.unitOfWork = unitOfWork;
        this.serialAdoptionWriter = serialAdoptionWriter;
        this.serialTextReader = serialTextReader;
        this.serialAdoptionRepository = serialAdoptionRepository;
        this.serialIndexRepository = serialIndexRepository;
    }

    /** How the marks of a supplier's sheet are adopted. */
    public static final SerialListOptions OF_MARKS = new SerialListOptions(false, false);

    /** The mark in a cell of such a sheet; empty after a fault. */
    public static Optional<PrintedSerial> readMark(int row, String cell, Consumer<FieldFault> faults) {
        try {
            return Optional.of(new PrintedSerial(
                    "", OF_MARKS.read("", row, SpellingNormaliser.plain(cell)).text()));
        } catch (AdoptionRefusedException e) {
            faults.accept(e.fault);
            return Optional.empty();
        }
    }

    /** Those of these marks that would also name another item of the brand, with or without a GTIN. */
    public Set<PrintedSerial> taken(OrganisationId brand, Set<PrintedSerial> marks) {
        return serialTextReader
                .secret(brand)
                .map(secret -> {
                    Set<PrintedSerial> taken = new HashSet<>(serialIndexRepository.taken(secret, marks));
                    serialIndexRepository
                            .find(secret, marks)
                            .forEach(one ->
                                    taken.add(new PrintedSerial("", one.serial().text())));
                    return taken;
                })
                .orElse(Set.of());
    }

    /** Call it before the transaction that adopts. */
    public void prepare(OrganisationId brand) {
        serialAdoptionWriter.secret(brand);
    }

    /** Under the lock of the brand's quota. After a fault the transaction must be rolled back. */
    public Optional<FieldFault> adopt(SignedInUser issuer, Product part, PartyId supplier, ForeignLabels labels) {
        SerialAdoption adoption = new SerialAdoption(
                labels.ref(),
                unitOfWork.newId(),
                part.id(),
                labels.gtin(),
                labels.form().withGtin(),
                !labels.form().random(),
                supplier,
                labels.texts().size(),
                SerialAdoption.Stage.UPLOADING,
                unitOfWork.now());
        List<SerialRow> rows = IntStream.range(0, adoption.count())
                .mapToObj(item -> new SerialRow(item + 1, labels.texts().get(item)))
                .toList();
        try {
            serialAdoptionWriter.write(
                    serialTextReader.secret(issuer.organisation()).orElseThrow(),
                    adoption,
                    new SerialAdoptionRights.Right(part, issuer, supplier, false),
                    rows);
            return Optional.empty();
        } catch (AdoptionRefusedException e) {
            return Optional.of(e.fault);
        }
    }

    /** These items are no longer found by their labels, which can then be adopted again. Returns those that were still found. */
    public BitSet forget(OrganisationId brand, BatchRef ref, BitSet items) {
        BitSet found = new BitSet();
        serialAdoptionRepository
                .find(ref)
                .filter(one -> one.state() == SerialAdoption.Stage.SENT)
                .ifPresent(adoption -> {
                    SerialCipher secret = serialTextReader.secret(brand).orElseThrow();
                    List<String> labels = items.stream()
                            .mapToObj(item -> serialTextReader
                                    .ofItem(brand, adoption, item)
                                    .text())
                            .toList();

                    serialIndexRepository
                            .find(secret, labels.stream().map(adoption::serial).toList())
                            .stream()
                            .filter(one -> one.ref().equals(ref))
                            .forEach(one -> found.set(one.index()));
                    serialIndexRepository.delete(
                            ref, labels.stream().map(secret.hasher()).toList());
                });
        return found;
    }
}
