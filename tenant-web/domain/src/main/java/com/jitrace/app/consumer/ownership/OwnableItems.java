package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.availability.AnsweringScans;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Proving;
import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.RevealingCodes;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.sync.projection.AwaitingProjection;
import com.jitrace.chain.entry.ItemName;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds the item of an owner's request. The brand follows from the code, as for a verdict. */
@ApplicationScoped
public class OwnableItems {
    private final AnsweringScans scans;
    private final Proving proving;
    private final Organisations organisations;
    private final RevealingCodes revealing;
    private final AwaitingProjection projection;

    @Inject
    OwnableItems(
            AnsweringScans scans,
            Proving proving,
            Organisations organisations,
            RevealingCodes revealing,
            AwaitingProjection projection) {
        this.scans = scans;
        this.proving = proving;
        this.organisations = organisations;
        this.revealing = revealing;
        this.projection = projection;
    }

    /** Empty if no brand issued the code; throws if the record is out of reach. */
    public Optional<OwnableItem> find(String code) {
        ProvableVerdict found = scans.look(code);
        Verdict verdict = found.verdict();
        if (verdict.state() == State.UNAVAILABLE) {
            throw Databases.unavailable("the record is out of reach; the log has the reason");
        }
        return ownable(found);
    }

    /** The same, but empty if the record is out of reach. */
    public Optional<OwnableItem> findIfReachable(String code) {
        return ownable(scans.look(code));
    }

    private Optional<OwnableItem> ownable(ProvableVerdict found) {
        return found.verdict()
                .item()
                .map(item -> new OwnableItem(
                        found.verdict(),
                        item,
                        found.checked().orElseThrow(),
                        proving.chainId(),
                        organisations.ownParty(item.brand()).orElseThrow().id()));
    }

    /** An item by its number, for the staff of its brand. */
    public Optional<OwnableItem> findOwn(OrganisationId brand, String ref, int index) {
        return revealing
                .item(brand, ref, index)
                .flatMap(item -> find(item.code().value()));
    }

    /** Like {@link #find}, once the brand's record has what is final for its partners, such as the sale of this item. */
    Optional<OwnableItem> findUpToDate(Code code) {
        revealing.findBatch(code.ref()).ifPresent(batch -> projection.await(batch.brand()));
        return find(code.value());
    }

    /** Only for a name from a stored dispute, link or certificate, which the caller has opened with its own right or secret. */
    public Optional<OwnableItem> findStored(ItemName name) {
        return revealing
                .findBatch(name.batch())
                .flatMap(batch -> revealing.item(batch.brand(), name.batch(), name.index()))
                .flatMap(item -> find(item.code().value()));
    }
}
