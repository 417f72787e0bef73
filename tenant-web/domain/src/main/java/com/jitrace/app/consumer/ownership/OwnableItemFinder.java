package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.availability.ScanVerdictService;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.ProjectionWaiter;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds the item of an owner's request. The brand follows from the code, as for a verdict. */
@ApplicationScoped
public class OwnableItemFinder {
    private final ScanVerdictService scanVerdictService;
    private final VerdictProofBuilder verdictProofBuilder;
    private final OrganisationDirectory organisationDirectory;
    private final ItemCodeAccessService itemCodeAccessService;
    private final ProjectionWaiter projectionWaiter;

    @Inject
    OwnableItemFinder(
            ScanVerdictService scanVerdictService,
            VerdictProofBuilder verdictProofBuilder,
            OrganisationDirectory organisationDirectory,
            ItemCodeAccessService itemCodeAccessService,
            ProjectionWaiter projectionWaiter) {
        this.scanVerdictService = scanVerdictService;
        this.verdictProofBuilder = verdictProofBuilder;
        this.organisationDirectory = organisationDirectory;
        this.itemCodeAccessService = itemCodeAccessService;
        this.projectionWaiter = projectionWaiter;
    }

    /** Empty if no brand issued the code; throws if the record is out of reach. */
    public Optional<OwnableItem> find(String code) {
        ProvableVerdict found = scanVerdictService.look(code);
        Verdict verdict = found.verdict();
        if (verdict.state() == VerdictState.UNAVAILABLE) {
            throw Databases.unavailable("the record is out of reach; the log has the reason");
        }
        return ownable(found);
    }

    /** The same, but empty if the record is out of reach. */
    public Optional<OwnableItem> findIfReachable(String code) {
        return ownable(scanVerdictService.look(code));
    }

    private Optional<OwnableItem> ownable(ProvableVerdict found) {
        return found.verdict()
                .item()
                .map(item -> new OwnableItem(
                        found.verdict(),
                        item,
                        found.checked().orElseThrow(),
                        verdictProofBuilder.chainId(),
                        organisationDirectory
                                .ownParty(item.brand())
                                .orElseThrow()
                                .id()));
    }

    /** An item by its number, for the staff of its brand. */
    public Optional<OwnableItem> findOwn(OrganisationId brand, BatchRef ref, int index) {
        return itemCodeAccessService
                .item(brand, ref, index)
                .flatMap(item -> find(item.code().value()));
    }

    /** Like {@link #find}, once the brand's record has what is final for its partners, such as the sale of this item. */
    Optional<OwnableItem> findUpToDate(Code code) {
        itemCodeAccessService.findBatch(code.ref()).ifPresent(batch -> projectionWaiter.await(batch.brand()));
        return find(code.value());
    }

    /** Only for a name from a stored dispute, link or certificate, which the caller has opened with its own right or secret. */
    public Optional<OwnableItem> findStored(ItemReference name) {
        return itemCodeAccessService
                .findBatch(new BatchRef(name.batch()))
                .flatMap(batch -> itemCodeAccessService.item(batch.brand(), new BatchRef(name.batch()), name.index()))
                .flatMap(item -> find(item.code().value()));
    }
}
