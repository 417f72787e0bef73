package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.CertifiedParty;
import com.jitrace.app.sync.readmodel.CertifiedProduct;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.OwnKeyChainStateRepository;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.app.sync.routing.EntryPosition;
import com.jitrace.app.sync.routing.ShippedUnitSnapshot;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AdmitStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.CountersignStatement;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.entry.EquivocationStatement;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.KeyRevocationStatement;
import com.jitrace.chain.entry.KeyVetoStatement;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.NewKeyStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.OperatorsChangeStatement;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import com.jitrace.chain.entry.OwnershipStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.PartyChangeStatement;
import com.jitrace.chain.entry.PartyMasterDataStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.RecallOrLiftStatement;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes those parts of one certified block that an organisation may see into its read model. */
final class BlockProjector {
    private static final int CASES_TOGETHER_MAX = 5_000;

    private final ReadModelQueries readModelQueries;

    private final ChainVisibility slice;
    private final BlockEntrySlice block;
    private final BlockChanges rows;

    private final ProjectionRepository projectionRepository;
    private final OwnKeyChainStateRepository ownKeyChainStateRepository;
    private final PartQueries partQueries;
    private final UnitRepository unitRepository;

    BlockProjector(
            BlockChanges.Factory blockRowsFactory,
            ProjectionRepository projectionRepository,
            OwnKeyChainStateRepository ownKeyChainStateRepository,
            PartQueries partQueries,
            UnitRepository unitRepository,
            ReadModelQueries readModelQueries,
            ChainVisibility slice,
            BlockEntrySlice block,
            SaleTimes saleTimes) {
        this.projectionRepository = projectionRepository;
        this.ownKeyChainStateRepository = ownKeyChainStateRepository;
        this.partQueries = partQueries;
        this.unitRepository = unitRepository;

        this.readModelQueries = readModelQueries;

        this.slice = slice;
        this.block = block;
        this.rows = blockRowsFactory.create(saleTimes);
    }

    /** Returns an event for each entry that concerns the organisation. */
    List<EntryCertifiedEvent> write() {
        List<EntryCertifiedEvent> events = new ArrayList<>();
        rows.preload(block.entries().stream()
                .flatMap(line -> line.namedItems().stream())
                .toList());
        int next = 0;
        while (next < block.entries().size()) {
            next += writeFrom(next, events);
        }
        rows.flush();
        rows.sums().write(block.time(), rows.book());
        ReadModelCursor cursor = readModelQueries.cursor();
        cursor.moveTo(block.height(), block.time());
        if (rows.hasCopiedRecall()
                || block.entries().stream()
                        .map(EntryPosition::statement)
                        .anyMatch(one -> (one instanceof PartyMasterDataStatement
                                        && !(one instanceof DocumentCommitmentStatement))
                                || one instanceof CodeLicenceStatement
                                || one instanceof RecallOrLiftStatement)) {
            cursor.rightsChanged();
        }
        return events;
    }

    /** Writes one entry, or consecutive ones that fill cases, of which a packing line sends thousands. Returns their number. */
    private int writeFrom(int first, List<EntryCertifiedEvent> events) {
        EntryPosition line = block.entries().get(first);
        // a list of dealers has thousands of these, and they only add a row
        boolean adds = line.statement() instanceof AdmitStatement
                || line.statement() instanceof AuthoriseStatement
                || line.statement() instanceof DocumentCommitmentStatement;
        boolean queries = !adds && (line.looseItems().isEmpty() || line.statement() instanceof CorrectStatement);
        List<String> cases = block.entries().subList(first, block.entries().size()).stream()
                .limit(CASES_TOGETHER_MAX)
                .map(EntryPosition::statement)
                .takeWhile(one -> one instanceof PackGoodsStatement pack
                        && pack.contents().units().isEmpty())
                .map(one -> ((PackGoodsStatement) one).unit())
                .toList();
        if (queries) {
            rows.flush();
            rows.preloadUnits(cases);
        }
        int count = Math.max(1, cases.size());
        block.entries().subList(first, first + count).forEach(one -> write(one).ifPresent(events::add));
        if (queries) {
            rows.flush();
        }
        return count;
    }

    private Optional<EntryCertifiedEvent> write(EntryPosition line) {
        ShippedUnitSnapshot list = block.packingLists().get(line.leaf());
        if (list != null && line.statement() instanceof ShipStatement ship) {
            new ShippedUnitSnapshotProjector(rows)
                    .write(
                            projectionRepository,
                            list,
                            ship.from().map(PartyId::new).orElse(line.author()));
        }
        StatementProjector journal = new StatementProjector(projectionRepository, unitRepository, rows, slice, line);
        write(line.statement(), journal);
        return journal.seen().event(line.statement(), line, slice);
    }

    private void write(Statement statement, StatementProjector journal) {
        switch (statement) {
            case GovernanceStatement governed -> writeGoverned(governed, journal);
            case PartyMasterDataStatement declaration -> writeDeclaration(declaration, journal);
            case MovementStatement movement ->
                new MovementProjector(journal, new CorrectionProjector(readModelQueries, journal)).write(movement);
            case PackingStatement packing -> new PackingProjector(projectionRepository, journal, rows).write(packing);
            case AssemblyStatement building ->
                new AssemblyProjector(projectionRepository, partQueries, readModelQueries, slice, journal)
                        .write(building);
            case CountedPartsStatement stock ->
                new UncodedStockProjector(projectionRepository, partQueries, slice, journal).write(stock);
            case OwnershipStatement ownership -> new OwnershipProjector(readModelQueries, journal).write(ownership);
            case RecallOrLiftStatement recalling -> writeRecalling(recalling, journal);
            case EquivocationStatement evidence -> readFromTheChainOnly();
        }
    }

    private void writeGoverned(GovernanceStatement governed, StatementProjector journal) {
        PartyId author = journal.line().author();
        switch (governed) {
            case NewPartyStatement party -> {
                journal.seen().about(party.party());
                if (readModelQueries.party(party.party()).isEmpty()) {
                    writeParty(new PartyId(party.party()), party.kind(), party.name(), author);
                }
            }
            case CodeLicenceStatement licence -> {
                journal.seen().about(licence.licence());
                journal.seen().addressedTo(new PartyId(licence.brand()));
                writeLicence(licence, author);
            }
            case PartyChangeStatement change -> readFromTheChainOnly();
            case NewKeyStatement key -> readFromTheChainOnly();
            case KeyRevocationStatement revocation -> readFromTheChainOnly();
            case OperatorsChangeStatement change -> readFromTheChainOnly();
            case ValidatorChangeStatement change -> readFromTheChainOnly();
        }
    }

    private void writeDeclaration(PartyMasterDataStatement declaration, StatementProjector journal) {
        EntryPosition line = journal.line();
        VisibleEntryCollector seen = journal.seen();
        switch (declaration) {
            case ProductStatement product -> {
                seen.about(product.product());
                writeProduct(product, line.author(), line.leaf());
            }
            case LotStatement lot -> {
                seen.about(lot.lot());
                writeLot(lot, line);
            }
            case AuthoriseStatement authorise -> {
                seen.about(authorise.auth());
                seen.addressedTo(new PartyId(authorise.to()));
                writeAuthorisation(authorise, line.author());
            }
            case RevokeAuthorisationStatement revoke -> writeRevocation(revoke, seen);
            case IssueCodesStatement issue -> {
                seen.about(issue.batch());
                seen.addressedTo(new PartyId(issue.brand()));
                writeIssue(issue, line.leaf());
            }
            case AdmitStatement admit -> {
                seen.about(admit.party());
                writeParty(new PartyId(admit.party()), "partner", Optional.empty(), line.author());
            }
            case DocumentCommitmentStatement note -> readFromTheChainOnly();
            case KeyVetoStatement veto -> readFromTheChainOnly();
            case CountersignStatement countersign -> readFromTheChainOnly();
            case OwnKeyChangeStatement change -> {
                seen.about(change.brand());
                if (slice.own().contains(new PartyId(change.brand()))) {
                    seen.concerned();
                    ownKeyChainStateRepository.apply(change, block.time());
                }
            }
        }
    }

    private static void readFromTheChainOnly() {
        // keys, operators, validators, notes and evidence have no table in the read model
    }

    private void writeRevocation(RevokeAuthorisationStatement revoke, VisibleEntryCollector seen) {
        CertifiedAuthorisation known =
                projectionRepository.findAuthorisation(revoke.auth()).orElse(null);
        if (known != null) {
            known.revoke(block.time());
            seen.concerned();
            seen.about(revoke.auth());
        }
        revokeBelow(revoke.auth(), seen);
    }

    /** A partner of the second tier knows only the id of the authorisation above its own. */
    private void revokeBelow(String parent, VisibleEntryCollector seen) {
        for (CertifiedAuthorisation below : projectionRepository.authorisationsBelow(parent)) {
            below.revoke(block.time());
            seen.concerned();
            seen.about(parent);
            revokeBelow(below.id(), seen);
        }
    }

    private void writeRecalling(RecallOrLiftStatement recalling, StatementProjector journal) {
        if (slice.brands().contains(journal.line().author())) {
            journal.seen().concerned();
            RecallProjector recalls = new RecallProjector(projectionRepository, readModelQueries, journal);
            switch (recalling) {
                case RecallStatement recall -> recalls.write(recall);
                case LiftRecallStatement lift -> recalls.write(lift);
            }
        }
    }

    private void writeLot(LotStatement lot, EntryPosition line) {
        if (slice.own().contains(line.author())) {
            projectionRepository.insert(new CertifiedLot(
                    lot.lot(), new ProductId(lot.product()), lot.lotCommit().orElse(""), line.leaf()));
        }
    }

    private void writeParty(PartyId party, String kind, Optional<String> name, PartyId author) {
        boolean mine = slice.own().contains(party) || slice.partners().contains(party.value());
        if (mine || slice.own().contains(author)) {
            projectionRepository.insert(new CertifiedParty(party, kind, name.orElse(null), block.height()));
        }
    }

    private void writeLicence(CodeLicenceStatement licence, PartyId author) {
        if (!slice.own().contains(new PartyId(licence.brand())) && !slice.own().contains(author)) {
            return;
        }
        CertifiedLicence known =
                projectionRepository.findLicence(licence.licence()).orElse(null);
        if (known == null) {
            projectionRepository.insert(new CertifiedLicence(
                    licence.licence(), new PartyId(licence.brand()), licence.granted(), licence.until()));
        } else {
            known.regrant(licence.granted(), licence.until());
        }
    }

    private void writeProduct(ProductStatement product, PartyId author, long leaf) {
        if (!slice.own().contains(author)) {
            return;
        }
        CertifiedProduct known =
                projectionRepository.findProduct(product.product()).orElse(null);
        if (known == null) {
            projectionRepository.insert(new CertifiedProduct(product.product(), author, product.sheet(), leaf));
        } else {
            known.newSheet(product.sheet(), leaf);
        }
    }

    private void writeAuthorisation(AuthoriseStatement given, PartyId author) {
        boolean passedOn =
                slice.partners().contains(author.value()) && slice.partners().contains(given.to());
        if (slice.own().contains(author) || slice.own().contains(new PartyId(given.to())) || passedOn) {
            projectionRepository.insert(new CertifiedAuthorisation(
                            given.auth(),
                            author,
                            new PartyId(given.to()),
                            given.acts().stream().map(AuthorisableAct::written).toList(),
                            given.products(),
                            given.regions(),
                            given.from(),
                            given.until())
                    .below(given.parent().orElse("")));
        }
    }

    private void writeIssue(IssueCodesStatement issue, long leaf) {
        CertifiedLicence licence =
                projectionRepository.findLicence(issue.licence()).orElse(null);
        if (licence != null) {
            licence.use(issue.count());
        }
        if (slice.own().contains(new PartyId(issue.brand()))) {
            projectionRepository.insert(new CertifiedBatch(
                    new BatchRef(issue.batch()),
                    new PartyId(issue.brand()),
                    new ProductId(issue.product()),
                    issue.licence(),
                    issue.count(),
                    block.height(),
                    block.time(),
                    leaf));
            rows.runs()
                    .change(
                            new BatchRef(issue.batch()),
                            new IndexSpan(0, issue.count() - 1),
                            state -> state.withStatus(ItemState.ISSUED));
            rows.sums()
                    .changed(
                            new BatchRef(issue.batch()),
                            new ItemStateRun(0, issue.count() - 1, ItemState.UNTOLD),
                            ItemState.UNTOLD.withStatus(ItemState.ISSUED),
                            0);
        }
    }

    /** Holds what each {@link BlockProjector} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final BlockChanges.Factory blockRowsFactory;
        private final ProjectionRepository projectionRepository;
        private final OwnKeyChainStateRepository ownKeyChainStateRepository;
        private final PartQueries partQueries;
        private final UnitRepository unitRepository;

        @Inject
        Factory(
                BlockChanges.Factory blockRowsFactory,
                ProjectionRepository projectionRepository,
                OwnKeyChainStateRepository ownKeyChainStateRepository,
                PartQueries partQueries,
                UnitRepository unitRepository) {
            this.blockRowsFactory = blockRowsFactory;
            this.projectionRepository = projectionRepository;
            this.ownKeyChainStateRepository = ownKeyChainStateRepository;
            this.partQueries = partQueries;
            this.unitRepository = unitRepository;
        }

        BlockProjector create(
                ReadModelQueries readModelQueries, ChainVisibility slice, BlockEntrySlice block, SaleTimes saleTimes) {
            return new BlockProjector(
                    blockRowsFactory,
                    projectionRepository,
                    ownKeyChainStateRepository,
                    partQueries,
                    unitRepository,
                    readModelQueries,
                    slice,
                    block,
                    saleTimes);
        }
    }
}
