package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A use case that needs two people. It makes a request with {@link ApprovalService#ask}; after another user's approval, {@link #execute} runs.
 * Implementations are application-scoped beans and are found by their kind.
 */
public interface ApprovalHandler {
    /**
     * The kind of its requests, for example "codes.export"; its texts are {@code approval.kind.<kind>}, with the subject as argument, and {@code
     * approval.what.<kind>}.
     */
    String kind();

    /** The roles that can decide; one of them is enough. */
    Set<Role> deciders();

    /** Whether asking and approving need a recent second factor from people who have one. */
    default boolean needsRecentFactor() {
        return true;
    }

    /** How many labels it prints, if a brand's only administrator may {@linkplain SoleApprovalService approve it alone}. */
    default OptionalLong labels(ApprovalRequest request) {
        return OptionalLong.empty();
    }

    /** Whether the one who asked has given it up. */
    default boolean isWithdrawn(ApprovalRequest request) {
        return false;
    }

    /** What keeps the request from being executed now. It runs just before {@link #execute}, but outside any transaction. */
    default Optional<Hindered> check(SignedInUser decider, ApprovalRequest request) {
        return Optional.empty();
    }

    /**
     * Executes the request in the deciding user's transaction on the organisation's database. Only this database can be read, so the request must
     * contain everything else, for example the brand's party. Return {@link Hindered} before anything is written.
     */
    Execution execute(SignedInUser decider, ApprovalRequest request);

    /** For a use case that reaches its tables through repositories. They work in the transaction of the decision. */
    interface WithRepositories extends ApprovalHandler {
        Execution execute(ApprovalRequest request);

        @Override
        default Execution execute(SignedInUser decider, ApprovalRequest request) {
            return execute(request);
        }
    }

    sealed interface Execution permits Executed, Hindered {}

    /**
     * The request was executed.
     *
     * @param reference {@code job:<id>} or {@code submission:<n>}
     */
    record Executed(String reference) implements Execution {}

    /**
     * It cannot be executed now; the request stays open.
     *
     * @param code key of the text that says what to do
     */
    record Hindered(String code, List<Object> arguments) implements Execution {
        public Hindered(String code, String argument) {
            this(code, List.<Object>of(argument));
        }
    }
}
