package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.BatchRefGenerator;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.CodeIssueJob;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.code.CommitmentTree;
import com.jitrace.app.goods.code.HiddenCodeRangeRepository;
import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.goods.serial.LabelLink;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialCipher;
import com.jitrace.app.goods.serial.store.SerialIndexEntry;
import com.jitrace.app.goods.serial.store.SerialIndexRepository;
import com.jitrace.app.goods.serial.store.SerialTextReader;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The writes of an adoption, whether one transaction has them all or a job has many. Refusals are thrown as {@link AdoptionRefusedException}. */
@ApplicationScoped
class SerialAdoptionWriter {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final BatchRefGenerator batchRefGenerator;
    private final SerialTextReader serialTextReader;
    private final QuotaReservation quota;
    private final CodeIssueJob codeIssueJob;
    private final Outbox outbox;
    private final SerialAdoptionRepository serialAdoptionRepository;
    private final SerialIndexRepository serialIndexRepository;
    private final HiddenCodeRangeRepository hiddenCodeRangeRepository;
    private final CodeBatchRepository codeBatchRepository;
    private final LicenceAndAuthorisationQueries licenceAndAuthorisationQueries;

    @Inject
    SerialAdoptionWriter(
            UnitOfWork unitOfWork,
            Databases databases,
            BatchRefGenerator batchRefGenerator,
            SerialTextReader serialTextReader,
            QuotaReservation quota,
            CodeIssueJob codeIssueJob,
            Outbox outbox,
            SerialAdoptionRepository serialAdoptionRepository,
            SerialIndexRepository serialIndexRepository,
            HiddenCodeRangeRepository hiddenCodeRangeRepository,
            CodeBatchRepository codeBatchRepository,
            LicenceAndAuthorisationQueries licenceAndAuthorisationQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.batchRefGenerator = batchRefGenerator;
        this.serialTextReader = serialTextReader;
        this.hiddenCodeRangeRepository = hiddenCodeRangeRepository;
        this.quota = quota;
        this.codeIssueJob = codeIssueJob;
        this.outbox = outbox;
        this.serialAdoptionRepository = serialAdoptionRepository;
        this.serialIndexRepository = serialIndexRepository;
        this.codeBatchRepository = codeBatchRepository;
        this.licenceAndAuthorisationQueries = licenceAndAuthorisationQueries;
    }

    /** Creates it the first time; call it outside transactions. */
    SerialCipher secret(OrganisationId brand) {
        Supplier<Optional<SerialCipher>> read = () -> serialTextReader.secret(brand);
        return databases.readOnly(brand, read).orElseGet(() -> {
            databases.inTransaction(brand, () -> serialTextReader.createSecret(brand));
            return databases.readOnly(brand, read).orElseThrow();
        });
    }

    /** Stores nothing; call it outside transactions. */
    SerialAdoption draft(SerialAdoptionRights.Right right, SerialListOptions form, int count) {
        return new SerialAdoption(
                batchRefGenerator.unusedRef(),
                unitOfWork.newId(),
                right.product().id(),
                right.product().gtin(),
                form.withGtin(),
                !form.random(),
                right.partner(),
                count,
                SerialAdoption.Stage.UPLOADING,
                unitOfWork.now());
    }

    /** One transaction in which no other reserves codes of the brand. */
    <T> T alone(OrganisationId brand, Supplier<T> work) {
        return databases.inTransaction(brand, () -> {
            quota.alone();
            return work.get();
        });
    }

    /** @param job that goes on with it, or "" */
    void reserve(SerialAdoptionRights.Right right, BatchRef ref, int count, String job) {
        if (quota.reserveWithoutIssue(right.issuer(), ref, right.product().id(), count, job)
                instanceof CodeOrderService.NotOrdered not) {
            throw not.code().equals("order.licence") && !right.partner().isEmpty()
                    ? new AdoptionRefusedException(0, "serials.brand-licence")
                    : new AdoptionRefusedException(0, not.code(), not.argument());
        }
        serialAdoptionRepository.uploaded(ref, count);
    }

    void index(OrganisationId brand, SerialAdoption adoption, List<SerialIndexEntry> entries) {
        serialIndexRepository.add(adoption, entries).ifPresent(twice -> {
            int row = serialTextReader.ofItem(brand, adoption, twice.item()).row();
            throw twice.earlier()
                    .map(item -> new AdoptionRefusedException(
                            row,
                            "list.twice",
                            String.valueOf(serialTextReader
                                    .ofItem(brand, adoption, item)
                                    .row())))
                    .orElseGet(() -> new AdoptionRefusedException(row, SerialAdoptionService.TAKEN));
        });
    }

    /** Stores only their keyed hashes. */
    void writeInnerCodes(SerialCipher secret, SerialAdoption adoption, SerialList list) {
        Map<PrintedSerial, Integer> items = new HashMap<>();
        list.innerCodes.forEach(code -> items.put(code, items.size()));
        serialIndexRepository
                .addLinks(secret, adoption.ref(), LabelLink.HIDDEN, items)
                .ifPresent(taken -> {
                    throw new AdoptionRefusedException(
                            list.rows.get(taken.item()).row(), SerialAdoptionService.TAKEN);
                });
        hiddenCodeRangeRepository.add(adoption.ref(), 0, adoption.count() - 1);
    }

    CodeIssueJob.Unissued codes(OrganisationId brand, BatchRef ref) {
        return codeIssueJob.unissued(brand, ref).orElseThrow();
    }

    /** The anchor goes first and by itself, because only the issue may have to wait for the brand's own key. Returns the issue's submission. */
    long send(SignedInUser issuer, SerialAdoption adoption, List<Hash> blockRoots, CommitmentTree codes) {
        CommitmentTree serials = CommitmentTree.of(adoption.count(), blockRoots);
        PartyId brandParty = licenceAndAuthorisationQueries
                .findLicence(
                        codeBatchRepository.find(adoption.ref()).orElseThrow().licenceId())
                .orElseThrow()
                .brand();
        outbox.add(
                issuer.organisation(),
                brandParty,
                "serials",
                issuer,
                List.of(new LotStatement(
                        adoption.anchor(),
                        adoption.productId().value(),
                        Optional.of(serials.root().hex()))));
        long issue = codeIssueJob.send(issuer, adoption.ref(), codes);
        serialAdoptionRepository.sent(adoption.ref(), issue, serials.stored());
        return issue;
    }

    void giveUp(CanonicalJson jobParameters) {
        codeIssueJob.givenUp(jobParameters);
        serialAdoptionRepository.giveUpUnlessSent(new BatchRef(jobParameters.text("batch")));
    }

    /** The index cannot see that such a mark has an item already, which a second one would hide. */
    void refuseAdoptedWithoutLot(SerialCipher secret, SerialAdoption adoption, List<SerialRow> serials) {
        Map<PrintedSerial, Integer> rows = new HashMap<>();
        serials.forEach(one ->
                adoption.serial(one.text()).withoutLot().ifPresent(shorter -> rows.putIfAbsent(shorter, one.row())));
        serialIndexRepository.taken(secret, rows.keySet()).stream()
                .flatMap(taken -> Stream.ofNullable(rows.get(taken)))
                .min(Integer::compare)
                .ifPresent(row -> {
                    throw new AdoptionRefusedException(row, SerialAdoptionService.TAKEN);
                });
    }

    /** All writes of a list that fits into one transaction; returns the submission of its batch. */
    long write(
            SerialCipher secret, SerialAdoption adoption, SerialAdoptionRights.Right right, List<SerialRow> serials) {
        OrganisationId brand = right.brand();

        refuseAdoptedWithoutLot(secret, adoption, serials);
        serialAdoptionRepository.add(adoption);
        reserve(right, adoption.ref(), adoption.count(), "");
        serialAdoptionRepository.addBlocks(secret, adoption, 0, serials);
        Function<String, byte[]> hasher = secret.hasher();
        index(
                brand,
                adoption,
                IntStream.range(0, adoption.count())
                        .mapToObj(item -> SerialIndexEntry.of(
                                hasher.apply(serials.get(item).text()), item))
                        .toList());
        List<Hash> roots = new ArrayList<>();
        for (int from = 0; from < adoption.count(); from += SerialCipher.BLOCK_SERIALS) {
            roots.add(new SerialMerkleLeaves(secret, adoption, roots.size(), serials.subList(from, adoption.count()))
                    .root());
        }
        return send(
                right.issuer(), adoption, roots, codes(brand, adoption.ref()).tree());
    }
}
