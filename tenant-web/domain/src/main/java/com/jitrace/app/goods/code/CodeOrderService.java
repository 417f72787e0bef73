package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Orders codes for a product of a brand: reserves the quota and creates the key of the batch at once. A job then computes the commitment and sends
 * the issue to the chain ({@link CodeIssueJob}).
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CodeOrderService {
    /** Most codes in one order. */
    public static final int CODES_MAX = 1_000_000;

    /** Most orders in one list. */
    public static final int ROWS_MAX = 500;

    public sealed interface Order permits Ordered, NotOrdered {}

    /**
     * The codes are reserved; they can be exported and printed once they are on the chain.
     *
     * @param ref the five symbols that identify the batch
     * @param job the job that computes the commitment and sends the issue
     */
    public record Ordered(BatchRef ref, String job) implements Order {}

    /**
     * Nothing was ordered.
     *
     * @param code key of the text that says what to do
     */
    public record NotOrdered(String code, String argument) implements Order {}

    private final Databases databases;
    private final QuotaReservation reserving;
    private final CodeQuotaCalculator codeQuotaCalculator;
    private final CurrentUser user;
    private final BatchRefGenerator batchRefGenerator;
    private final CodeBatchRepository codeBatchRepository;

    @Inject
    CodeOrderService(
            Databases databases,
            QuotaReservation reserving,
            CodeQuotaCalculator codeQuotaCalculator,
            CurrentUser user,
            BatchRefGenerator batchRefGenerator,
            CodeBatchRepository codeBatchRepository) {
        this.databases = databases;
        this.reserving = reserving;
        this.codeQuotaCalculator = codeQuotaCalculator;
        this.user = user;
        this.batchRefGenerator = batchRefGenerator;
        this.codeBatchRepository = codeBatchRepository;
    }

    /** Orders codes for a product of the signed-in brand. */
    public Order order(ProductId productId, int count) {
        if (count < 1 || count > CODES_MAX) {
            return new NotOrdered("order.count", String.format("%,d", CODES_MAX));
        }
        SignedInUser who = user.required();
        BatchRef ref = batchRefGenerator.unusedRef();
        return databases.inTransaction(who.organisation(), () -> {
            reserving.alone();
            return reserving.reserve(who, ref, productId, count);
        });
    }

    /** Codes that the signed-in brand may still order. */
    public long left() {
        return databases.inTransaction(user.required().organisation(), codeQuotaCalculator::left);
    }

    /** The brand's last {@value #ROWS_MAX} orders, newest first. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<CodeBatch> newest() {
        return databases.inTransaction(user.required().organisation(), () -> codeBatchRepository.newest(ROWS_MAX));
    }

    /** One order of the signed-in brand. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public Optional<CodeBatch> find(BatchRef ref) {
        return ref.value().matches("[0-9A-Za-z]{" + Code.REF_SYMBOLS + "}")
                ? databases.inTransaction(user.required().organisation(), () -> codeBatchRepository.find(ref))
                : Optional.empty();
    }
}
