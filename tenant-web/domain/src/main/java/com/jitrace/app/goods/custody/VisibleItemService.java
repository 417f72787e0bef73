package com.jitrace.app.goods.custody;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds an item by its printed code. Items that this organisation may not see give the same empty answer as codes that do not exist. */
@ApplicationScoped
public class VisibleItemService {
    private final Databases databases;
    private final CodeLookup codeLookup;
    private final ReadModelQueries readModelQueries;
    private final CurrentUser user;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    private RecalledGoodsService recalledGoodsService;

    @Inject
    VisibleItemService(
            Databases databases,
            CodeLookup codeLookup,
            ReadModelQueries readModelQueries,
            CurrentUser user,
            CommitmentOpeningRepository commitmentOpeningRepository) {
        this.commitmentOpeningRepository = commitmentOpeningRepository;
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.readModelQueries = readModelQueries;
        this.user = user;
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Optional<VisibleItem> find(String typed) {
        return codeLookup
                .read(user.required().organisation(), typed)
                .flatMap(codeLookup::locate)
                .flatMap(item -> known(item.ref(), item.index()));
    }

    /** For further look-ups, not for showing: see {@link CodeLookup#label}. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Optional<Code> code(String typed) {
        return codeLookup.read(user.required().organisation(), typed);
    }

    /** The item with this index in a batch, counted from 0. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Optional<VisibleItem> find(BatchRef ref, int index) {
        return known(ref, index);
    }

    private Optional<VisibleItem> known(BatchRef ref, int index) {
        OrganisationId self = user.required().organisation();
        return codeLookup
                .findBatch(ref)
                .filter(batch -> index >= 0 && index < batch.batchCount())
                .flatMap(batch -> databases
                        .inTransaction(self, () -> {
                            ItemState state = readModelQueries.state(batch.ref(), index);
                            if (state.status().isEmpty()) {
                                return Optional.<VisibleItem>empty();
                            }
                            List<ItemJourneyStep> journey = readModelQueries.journey(batch.ref(), index);
                            return Optional.of(new VisibleItem(state, journey, cities(journey), false));
                        })
                        .map(known -> new VisibleItem(
                                known.state(),
                                known.journey(),
                                known.cities(),
                                recalledGoodsService.isRecalled(batch, index))));
    }

    private Map<String, String> cities(List<ItemJourneyStep> journey) {
        return commitmentOpeningRepository
                .findAll(journey.stream().map(ItemJourneyStep::opening).toList())
                .stream()
                .collect(Collectors.toMap(CommitmentOpening::commitment, opening -> opening.text("city")));
    }
}
