package com.jitrace.app.goods.lot;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.PreSubmitDataTransfer;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Opens the lots that a contract manufacturer names. Only the brand can put a lot on the chain, so the release waits until it has. */
@ApplicationScoped
public class ContractLotOpener implements PreSubmitDataTransfer {
    private static final int PENDING_ROWS_MAX = 5_000;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final LotRepository lotRepository;
    private final Outbox outbox;
    private final PartQueries partQueries;

    @Inject
    ContractLotOpener(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            LotRepository lotRepository,
            Outbox outbox,
            PartQueries partQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.lotRepository = lotRepository;
        this.outbox = outbox;
        this.partQueries = partQueries;
    }

    /** Returns the lot's id; repeatable. The caller has checked that the user may release this product. Call it outside transactions. */
    public String open(OrganisationId brand, ProductId product, String label, LotDates days) {
        PartyId party = organisationDirectory.brandParty(brand);
        return databases.inTransaction(brand, () -> {
            LotRepository.Named lot = lotRepository.named(product, label);
            lotRepository.addDays(lot.id(), days);
            lot.opening().ifPresent(opening -> outbox.add(brand, party, "lot", unitOfWork.user(), List.of(opening)));
            return lot.id();
        });
    }

    @Override
    public boolean concerns(Statement statement) {
        return statement instanceof ReleaseStatement release
                && release.lot().isPresent()
                && release.details().auth().isPresent();
    }

    @Override
    public void deliver(OrganisationId from, OrganisationId tenant, List<Statement> statements) {
        Set<String> named = statements.stream()
                .filter(this::concerns)
                .flatMap(release -> ((ReleaseStatement) release).lot().stream())
                .collect(Collectors.toSet());
        if (!named.isEmpty() && databases.inTransaction(tenant, () -> isAnyPending(named))) {
            throw new PreSubmitDataTransfer.TooEarly();
        }
    }

    private boolean isAnyPending(Set<String> named) {
        return named.stream().anyMatch(id -> partQueries.lot(id).isEmpty())
                && outbox.allOnTheirWay(List.of(), PENDING_ROWS_MAX)
                        .map(rows -> rows.stream()
                                .flatMap(row -> row.statements().stream())
                                .anyMatch(one -> one instanceof LotStatement lot && named.contains(lot.lot())))
                        .orElse(true);
    }
}
