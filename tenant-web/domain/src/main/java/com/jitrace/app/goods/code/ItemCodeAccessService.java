package com.jitrace.app.goods.code;

import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.store.SerialIndex;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The only way from item numbers, which the chain shows to everyone, to codes, which are secret. It checks reader and purpose, and writes bulk
 * reads into the brand's security log. Which items of a batch a purpose covers is decided by its callers, which {@code CodeAccessTest} lists.
 */
@ApplicationScoped
public class ItemCodeAccessService {

    /** A brand's own reads of a batch are logged from this number in a day, a partner's from the first; both again at each tenfold. */
    static final int BULK_CODES_MIN = 100;

    private static final Set<String> HANDLING_ACTS = Set.of("receive", "commission", "release");

    /** Why codes are needed. Only the last three are open to partners. */
    public enum CodePurpose {
        /** A file that two persons have approved: a list, labels, or the export of everything. */
        APPROVED_FILE,
        /** An approved set-up file for NFC tags. */
        TAG_FILE,
        /** The keys for checking a tap; nothing is shown. */
        TAP_CHECK,
        /** The parts that a gate expects, for a device without a network. */
        GATE_SNAPSHOT,
        /** Items that were sold to a manufacturer, whose gate must know their labels. That is never a read of the brand's own. */
        SUPPLIED_ITEMS,
        /** Hashes for the tills' list; no code is shown. */
        RECALL_FILTER,
        /** An item that a stored row names: of a case, dispute, passport, quarantine, supplier's record or owner's link. */
        SINGLE_ITEM,
        /** The item of a hidden code that the brand's staff have read; only its number is shown. */
        HIDDEN_CODE_SEARCH,
        /** The reader's own records, to store them as EPCIS events. Each delivery of these is checked and logged again. */
        EVENTS,
        /** A batch that a supplier has drawn, or that was issued for its sheet. */
        DRAWN_LIST,
        /** The contents of a unit that an EPCIS event names; no code is shown. */
        UNIT_CONTENTS;

        private boolean isLogged() {
            return switch (this) {
                case APPROVED_FILE, TAG_FILE, GATE_SNAPSHOT, SUPPLIED_ITEMS, EVENTS, DRAWN_LIST -> true;
                case TAP_CHECK, RECALL_FILTER, SINGLE_ITEM, HIDDEN_CODE_SEARCH, UNIT_CONTENTS -> false;
            };
        }
    }

    /** The codes of one batch, opened for one purpose. Items are counted from 0. */
    public static final class RevealedCodes {
        private final BatchCache.Batch batch;
        private final CodePurpose purpose;

        private RevealedCodes(BatchCache.Batch batch, CodePurpose purpose) {
            this.batch = batch;
            this.purpose = purpose;
        }

        public IssuedBatch batch() {
            return batch.facts();
        }

        public Code code(int index) {
            return batch.withCodes(codes -> codes.code(index));
        }

        public List<Code> codes(IntStream indexes) {
            return batch.withCodes(codes -> indexes.mapToObj(codes::code).toList());
        }

        /** Whether its items carry serials that JiTrace did not make, in place of their codes. */
        public boolean isAdopted() {
            return batch.isAdopted();
        }

        public boolean isGuessable() {
            return batch.isGuessable();
        }

        /** Empty unless the batch is adopted; in a session on its brand's database. */
        public Optional<PrintedSerial> serial(int index) {
            return batch.serial(index);
        }

        public IssuedItem item(int index) {
            return batch().item(code(index), index);
        }

        public SecretText hidden(Code code) {
            require(purpose == CodePurpose.APPROVED_FILE);
            return new SecretText(batch.withCodes(codes -> codes.inner(code)));
        }

        /** The first item whose hidden code has this {@link ItemByHiddenCodeJob#digest}. */
        OptionalInt indexOfHidden(String digest, int first, int end) {
            require(purpose == CodePurpose.HIDDEN_CODE_SEARCH);
            return batch.withCodes(codes -> IntStream.range(first, end)
                    .filter(index ->
                            ItemByHiddenCodeJob.digest(codes.inner(index)).equals(digest))
                    .findFirst());
        }

        /** The 32 bytes from which the keys of the batch's NFC tags come. */
        public byte[] tagSecret() {
            require(purpose == CodePurpose.TAG_FILE || purpose == CodePurpose.TAP_CHECK);
            return batch.tagSecret();
        }

        /** With hidden codes and salts, for one thread. */
        BatchCodeGenerator everything() {
            require(purpose == CodePurpose.APPROVED_FILE);
            return batch.newCodes();
        }

        private void require(boolean covered) {
            if (!covered) {
                throw new IllegalStateException(purpose + " does not cover this secret");
            }
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final BatchCache batchCache;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final SecurityLog log;
    private final CodeDownloadRepository codeDownloadRepository;
    private final PartnershipRepository partnershipRepository;

    @Inject
    ItemCodeAccessService(
            UnitOfWork unitOfWork,
            Databases databases,
            BatchCache batchCache,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            SecurityLog log,
            CodeDownloadRepository codeDownloadRepository,
            PartnershipRepository partnershipRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.batchCache = batchCache;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.log = log;
        this.codeDownloadRepository = codeDownloadRepository;
        this.partnershipRepository = partnershipRepository;
    }

    /** Empty when the chain has no such batch of a brand on this platform. */
    public Optional<IssuedBatch> findBatch(BatchRef ref) {
        return batch(ref).map(BatchCache.Batch::facts);
    }

    private Optional<BatchCache.Batch> batch(BatchRef ref) {
        return codeBatchIssuerRepository.owner(ref).flatMap(brand -> batchCache.read(brand, ref));
    }

    /**
     * Empty for an unknown batch and a missing right alike. Call it outside transactions.
     *
     * @param count how many codes the reader gets
     */
    public Optional<RevealedCodes> open(OrganisationId reader, CodePurpose purpose, BatchRef ref, long count) {
        return batch(ref).flatMap(batch -> {
            OrganisationId brand = batch.facts().brand();
            if (!brand.equals(reader)) {
                String name = organisationDirectory.find(reader).orElseThrow().name();
                return organisationDirectory
                        .findParty(reader, brand, PartyScope.NOT_DECLINED)
                        .flatMap(party ->
                                databases.inTransaction(brand, () -> openForPartner(party, name, purpose, ref, count)));
            }
            return Optional.of(
                    purpose.isLogged()
                            ? databases.inTransaction(brand, () -> openOwn(brand, purpose, ref, count))
                            : new RevealedCodes(batch, purpose));
        });
    }

    /** Whether a partner may at present read the codes of another's batch in its events. Call it outside transactions. */
    public boolean allowsPartnerEvents(OrganisationId partner, BatchRef ref) {
        return findBatch(ref)
                .flatMap(batch -> organisationDirectory
                        .findParty(partner, batch.brand(), PartyScope.NOT_DECLINED)
                        .filter(party ->
                                databases.readOnly(batch.brand(), () -> allows(party.id(), CodePurpose.EVENTS, batch))))
                .isPresent();
    }

    /** One of the brand's own items, for {@link CodePurpose#SINGLE_ITEM}. */
    public Optional<IssuedItem> item(OrganisationId brand, BatchRef ref, int index) {
        return open(brand, CodePurpose.SINGLE_ITEM, ref, 1)
                .filter(codes -> index >= 0 && index < codes.batch().batchCount())
                .map(codes -> codes.item(index));
    }

    /** For a reader that has shown the item's serial. The index has decided whether it may find it. */
    static Optional<Code> ofShownSerial(Optional<BatchCache.Batch> batch, SerialIndex.AdoptedItem item) {
        return batch.filter(one -> one.facts().brand().equals(item.brand()))
                .map(one -> one.withCodes(codes -> codes.code(item.index())));
    }

    /** A batch of the reader's own, in a transaction on its database; throws for any other. */
    public RevealedCodes openOwn(OrganisationId brand, CodePurpose purpose, BatchRef ref, long count) {
        BatchCache.Batch batch = batchCache
                .of(brand, ref)
                .orElseThrow(() -> new IllegalArgumentException(brand + " has not issued the batch " + ref));
        if (purpose.isLogged() && purpose != CodePurpose.EVENTS) {
            countRead("", purpose, ref, count)
                    .filter(total -> total >= BULK_CODES_MIN)
                    .ifPresent(total ->
                            log.recordOfInstallation(SecurityEvent.Kind.CODES_READ, subject(purpose, ref, total)));
        }
        return new RevealedCodes(batch, purpose);
    }

    /** The codes of supplied items, whose maker has consented. Each read is in its log, under the customer's name. Call it outside transactions. */
    public RevealedCodes openForCustomer(OrganisationId customer, BatchRef ref, long count) {
        BatchCache.Batch batch = batch(ref).orElseThrow();
        String name = organisationDirectory.find(customer).orElseThrow().name();
        CodePurpose purpose = CodePurpose.SUPPLIED_ITEMS;
        return databases.inTransaction(batch.facts().brand(), () -> {
            long total = addRead(customer.value(), purpose, ref, count);
            log.recordOfPartner(name, SecurityEvent.Kind.CODES_READ, subject(purpose, ref, total));
            return new RevealedCodes(batch, purpose);
        });
    }

    /** The same as {@link #open} for a partner with this name, in a transaction on its brand's database. */
    public Optional<RevealedCodes> openForPartner(
            Party partner, String name, CodePurpose purpose, BatchRef ref, long count) {
        Optional<BatchCache.Batch> allowed =
                batchCache.of(partner.tenant(), ref).filter(batch -> allows(partner.id(), purpose, batch.facts()));
        if (allowed.isPresent() && purpose == CodePurpose.DRAWN_LIST) {
            // these codes leave as a file without a second person, so no delivery may be missing from the log
            log.recordOfPartner(
                    name,
                    SecurityEvent.Kind.CODES_READ,
                    subject(purpose, ref, addRead(partner.id().value(), purpose, ref, count)));
        } else if (allowed.isPresent() && purpose.isLogged()) {
            countRead(partner.id().value(), purpose, ref, count)
                    .ifPresent(total ->
                            log.recordOfPartner(name, SecurityEvent.Kind.CODES_READ, subject(purpose, ref, total)));
        }
        return allowed.map(batch -> new RevealedCodes(batch, purpose));
    }

    private boolean allows(PartyId party, CodePurpose purpose, IssuedBatch batch) {
        return switch (purpose) {
            case EVENTS ->
                partnershipRepository.codeReaders().contains(party) && isAuthorised(party, HANDLING_ACTS, batch);
            case DRAWN_LIST -> isAuthorised(party, Set.of("commission"), batch);
            case UNIT_CONTENTS -> true;
            case APPROVED_FILE,
                    TAG_FILE,
                    TAP_CHECK,
                    GATE_SNAPSHOT,
                    SUPPLIED_ITEMS,
                    RECALL_FILTER,
                    SINGLE_ITEM,
                    HIDDEN_CODE_SEARCH -> false;
        };
    }

    private boolean isAuthorised(PartyId party, Set<String> anyOfActs, IssuedBatch batch) {
        return readModelQueries.authorisationsOf(party).stream()
                .filter(auth -> auth.covers(batch.productId()))
                .anyMatch(auth -> anyOfActs.stream().anyMatch(act -> auth.allows(act, unitOfWork.now())));
    }

    /** Returns the day's total if this read is the first, or has given it another digit. */
    private Optional<Long> countRead(String reader, CodePurpose purpose, BatchRef ref, long count) {
        long total = addRead(reader, purpose, ref, count);
        return total == count
                        || Long.toString(total).length()
                                > Long.toString(total - count).length()
                ? Optional.of(total)
                : Optional.empty();
    }

    /** Returns the day's total. */
    private long addRead(String reader, CodePurpose purpose, BatchRef ref, long count) {
        long day = Instant.ofEpochMilli(unitOfWork.now())
                .truncatedTo(ChronoUnit.DAYS)
                .toEpochMilli();
        codeDownloadRepository.addRead(day, reader, purpose, ref, count);
        return codeDownloadRepository.codesRead(day, reader, purpose, ref);
    }

    private static String subject(CodePurpose purpose, BatchRef ref, long total) {
        return total + " × " + ref + " (" + purpose + ")";
    }
}
