package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.push.PushAddress;
import com.jitrace.app.consumer.push.PushSender;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Moves an owner's messages to the subscription with which a browser has replaced its earlier one. The owner's key is locked then, so the earlier
 * subscription is the credential: only that browser knows its secret.
 */
@ApplicationScoped
public class PushAddressRenewalService {
    static final int BATCHES_MAX = 100;

    private final Databases databases;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final PushSender push;
    private final OwnerContactRepository ownerContactRepository;

    @Inject
    PushAddressRenewalService(
            Databases databases,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            PushSender push,
            OwnerContactRepository ownerContactRepository) {
        this.databases = databases;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.push = push;
        this.ownerContactRepository = ownerContactRepository;
    }

    /**
     * Gives the number of items concerned; repeatable.
     *
     * @param batches of the owner's items, which lead to their brands
     */
    public OwnerRequestResult<Integer> renew(List<BatchRef> batches, String earlier, String renewed) {
        if (batches.size() > BATCHES_MAX
                || !batches.stream().allMatch(ref -> ref.value().matches("[0-9A-Z]{5}"))) {
            return OwnerRequestRefusalReason.WORDS.answer();
        } else if (earlier.equals(renewed)
                || PushAddress.read(renewed).filter(push::allows).isEmpty()) {
            return OwnerRequestRefusalReason.PUSH_ADDRESS.answer();
        }
        return OwnerRequestResult.of(batches.stream()
                .flatMap(ref -> codeBatchIssuerRepository.owner(ref).stream())
                .distinct()
                .mapToInt(brand ->
                        databases.inTransaction(brand, () -> ownerContactRepository.renewPushAddress(earlier, renewed)))
                .sum());
    }
}
