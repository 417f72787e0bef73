package com.jitrace.app.supply.part;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.label.logistic.LogisticLabelFormat;
import com.jitrace.app.goods.label.logistic.LogisticUnit;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.UnitRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists a supplier's cases of parts and prints their labels. */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class CaseLabelService {
    private static final int LABELS_MAX = 2_400;

    /** More than a line of a label has room for. */
    private static final int LOTS_MAX = 10;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final UnitLabelRepository unitLabelRepository;
    private final SupplierPartNumberService supplierPartNumberService;
    private final CodeLookup codeLookup;
    private final PartRepository partRepository;
    private final UnitRepository unitRepository;

    @Inject
    CaseLabelService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            UnitLabelRepository unitLabelRepository,
            SupplierPartNumberService supplierPartNumberService,
            CodeLookup codeLookup,
            PartRepository partRepository,
            UnitRepository unitRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.unitLabelRepository = unitLabelRepository;
        this.supplierPartNumberService = supplierPartNumberService;
        this.codeLookup = codeLookup;
        this.partRepository = partRepository;
        this.unitRepository = unitRepository;
    }

    /** The cases of own parts that the supplier has, or has shipped and that are not received yet. */
    public List<PartsBoxLabel> cases() {
        OrganisationId self = unitOfWork.user().organisation();
        List<PartyId> parties = organisationDirectory.partyIds(self);

        return databases.inTransaction(self, () -> {
            List<PartRepository.BatchInCase> cases = partRepository.batchesInCases(parties, LABELS_MAX);
            Map<PartRepository.BatchInCase, List<ItemRun>> contents =
                    unitRepository
                            .directlyInAny(cases.stream()
                                    .map(PartRepository.BatchInCase::unit)
                                    .distinct()
                                    .toList())
                            .stream()
                            .collect(Collectors.groupingBy(row -> new PartRepository.BatchInCase(
                                    row.run().state().unit(), row.ref())));
            return cases.stream()
                    .flatMap(one -> Stream.ofNullable(contents.get(one))
                            .map(rows -> new PartsBoxLabel(
                                    unitLabelRepository.sscc(one.unit()).orElse(one.unit()),
                                    one.ref(),
                                    rows.getFirst().run().first(),
                                    rows.getLast().run().last(),
                                    rows.stream()
                                            .mapToInt(row -> row.run().count())
                                            .sum())))
                    .toList();
        });
    }

    /** The labels of these cases of one batch as PDF; empty when there are none. */
    public Optional<byte[]> labels(BatchRef ref) {
        return Optional.of(cases().stream().filter(one -> one.ref().equals(ref)).toList())
                .filter(some -> !some.isEmpty())
                .map(some -> LogisticLabelFormat.A4.write(
                        named(ref, some), unitOfWork.user().organisationName()));
    }

    private List<LogisticUnit> named(BatchRef ref, List<PartsBoxLabel> cases) {
        SignedInUser who = unitOfWork.user();
        String gtin = codeLookup.findBatch(ref).orElseThrow().gtin().value();
        String part = supplierPartNumberService.drawn().stream()
                .filter(one -> one.ref().equals(ref))
                .map(SupplierPartNumberService.Drawn::name)
                .findFirst()
                .orElse("");
        return databases.inTransaction(
                who.organisation(),
                () -> cases.stream()
                        .map(one -> {
                            List<String> lots = partRepository.lotsOf(ref, one.first(), one.last(), LOTS_MAX);
                            return one.holding(gtin, part, lots);
                        })
                        .toList());
    }
}
