package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Records the final check of built items, after which they may leave, and reads what was done with an item. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class FinalInspectionService {
    private final Databases databases;
    private final AssemblyBenchFactReader assemblyBenchFactReader;
    private final UnfinishedAssemblyFinder unfinishedAssemblyFinder;
    private final AssemblyMovementRecorder assemblyMovementRecorder;
    private final CurrentUser user;
    private final Clock clock;
    private final AssemblyStepRepository assemblyStepRepository;

    @Inject
    FinalInspectionService(
            Databases databases,
            AssemblyBenchFactReader assemblyBenchFactReader,
            UnfinishedAssemblyFinder unfinishedAssemblyFinder,
            AssemblyMovementRecorder assemblyMovementRecorder,
            CurrentUser user,
            Clock clock,
            AssemblyStepRepository assemblyStepRepository) {
        this.databases = databases;
        this.assemblyBenchFactReader = assemblyBenchFactReader;
        this.unfinishedAssemblyFinder = unfinishedAssemblyFinder;
        this.assemblyMovementRecorder = assemblyMovementRecorder;
        this.user = user;
        this.clock = clock;
        this.assemblyStepRepository = assemblyStepRepository;
    }

    /** Releases all these items or none; they are released if the result has no refusal. */
    public MovementRuleResult release(List<String> codes, String words) {
        if (codes.isEmpty() || codes.size() > AssemblyService.CODES_MAX) {
            return MovementRuleResult.of(List.of(new MovementRefusal("", "assembly.check-items")));
        }
        if (words.length() > AssemblyBenchStep.WORDS_CHARACTERS_MAX) {
            return MovementRuleResult.of(List.of(new MovementRefusal("", "receiving.words")));
        }
        SignedInUser who = user.required();
        AssemblyItemAndPartsState bench = assemblyBenchFactReader.look(codes.getFirst(), codes, List.of());
        MovementRuleResult ofRules = assemblyMovementRecorder.judgeRelease(codes);
        return databases.inTransaction(who.organisation(), () -> {
            List<MovementRefusal> refusals = Stream.concat(
                            bench.refusals().stream().distinct(),
                            bench.parts().stream()
                                    .flatMap(item ->
                                            fault(item).map(code -> new MovementRefusal(item.code(), code)).stream()))
                    .toList();
            if (refusals.isEmpty() && ofRules.refusals().isEmpty()) {
                bench.parts()
                        .forEach(item -> assemblyStepRepository.insert(
                                new AssemblyBenchStep(
                                        AssemblyBenchStep.Kind.CHECKED,
                                        words.strip(),
                                        who.displayName(),
                                        clock.millis()),
                                item));
            }
            return refusals.isEmpty() ? ofRules : MovementRuleResult.of(refusals);
        });
    }

    private Optional<String> fault(AssemblyItemAndPartsState.Piece item) {
        if (item.state().status().equals(ItemState.ISSUED)) {
            return Optional.of("assembly.check-not-built");
        }
        if (!item.held() || !item.state().status().equals(ItemState.RELEASED)) {
            return Optional.of("assembly.item-not-here");
        }
        MovementRefusalReason obstacle = unfinishedAssemblyFinder
                .among(AuthorisableAct.SELL, item.ref(), new IndexSpan(item.index(), item.index()))
                .get(item.index());
        if (obstacle == null) {
            return Optional.of("assembly.check-needless");
        }
        return switch (obstacle) {
            case INCOMPLETE -> Optional.of("assembly.check-incomplete");
            case BLOCKED_PARTS -> Optional.of("assembly.check-blocked");
            default -> Optional.empty();
        };
    }

    /** Oldest first. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<AssemblyBenchStep> steps(BatchRef ref, int index) {
        return databases.inTransaction(user.required().organisation(), () -> assemblyStepRepository.ofItem(ref, index));
    }
}
