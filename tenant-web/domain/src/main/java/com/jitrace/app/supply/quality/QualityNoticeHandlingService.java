package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.recall.AssemblyRecallService;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.supply.trace.TraceOrigin;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Handles quality notices at the manufacturer: holds the goods back, requests the recall of everything that contains them, and closes the notice. A
 * step and its effect are one transaction, so that no step takes effect twice and none is recorded without its effect.
 */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class QualityNoticeHandlingService {
    /** Most characters of the closing remark. */
    public static final int CLOSING_CHARACTERS_MAX = 300;

    public sealed interface Outcome permits Done, NotDone, Unknown {}

    /** @param made ids of the holds or of the approval requests */
    public record Done(QualityNotice.State state, List<String> made) implements Outcome {
        public Done {
            made = List.copyOf(made);
        }
    }

    /** @param code key of the text that says why */
    public record NotDone(String code) implements Outcome {}

    /** This organisation has no such notice to handle. */
    public record Unknown() implements Outcome {}

    private final Databases databases;
    private final PartHoldService partHoldService;
    private final AssemblyRecallService assemblyRecallService;
    private final CurrentUser user;
    private final Clock clock;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    QualityNoticeHandlingService(
            Databases databases,
            PartHoldService partHoldService,
            AssemblyRecallService assemblyRecallService,
            CurrentUser user,
            Clock clock,
            QualityNoticeRepository qualityNoticeRepository) {
        this.databases = databases;
        this.partHoldService = partHoldService;
        this.assemblyRecallService = assemblyRecallService;
        this.user = user;
        this.clock = clock;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    /** Holds the goods back: the receiving gate quarantines them and they cannot be built in, until another administrator lifts the hold. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Outcome hold(String id) {
        SignedInUser who = user.required();
        return change(id, notice -> {
            if (!notice.isHoldable()) {
                return new NotDone(notice.isHeld() ? "quality.held-already" : "quality.closed-already");
            }
            String reason = reason(notice);
            List<String> holds = partHoldService.hold(who, targets(qualityNoticeRepository.goods(notice)), reason);
            notice.held(clock.millis());
            return note(notice, deed(QualityNotice.State.HELD, "", holds));
        });
    }

    /** A lot is held as a whole, including items that are made later; single items are held range by range. */
    static List<PartHold.Target> targets(QualityNoticeGoods goods) {
        return goods.lot().isEmpty()
                ? goods.items().stream()
                        .map(some -> PartHold.Target.ofItems(some.ref(), some.first(), some.last()))
                        .toList()
                : List.of(PartHold.Target.ofLot(goods.lot()));
    }

    static String reason(QualityNotice notice) {
        String reason = notice.about() + ": " + notice.finding().words();
        return reason.length() <= PartHoldService.REASON_CHARACTERS_MAX
                ? reason
                : reason.substring(0, PartHoldService.REASON_CHARACTERS_MAX - 1) + "…";
    }

    /**
     * Requests the recall of everything that contains the goods; another administrator decides. It can be repeated only after the last request was
     * declined.
     */
    public Outcome askRecall(String id, RecallNotice words) {
        SignedInUser who = user.required();
        Optional<TraceOrigin> origin = databases.inTransaction(who.organisation(), () -> {
            return qualityNoticeRepository
                    .handled(id)
                    .map(notice -> qualityNoticeRepository.goods(notice).origin(notice.about()));
        });
        if (origin.isEmpty()) {
            return new Unknown();
        }
        AssemblyRecallService.Asking asking =
                assemblyRecallService.ask(origin.get(), words, new AssemblyRecallService.Occasion() {
                    @Override
                    public Optional<String> refuse() {
                        return refuseRecall(id);
                    }

                    @Override
                    public void asked(List<String> approvals) {
                        QualityNotice notice =
                                qualityNoticeRepository.handled(id).orElseThrow();
                        notice.recallAsked();
                        note(notice, deed(QualityNotice.State.RECALL_ASKED, words.reason(), approvals));
                    }
                });
        return asking instanceof AssemblyRecallService.Asked asked
                ? new Done(QualityNotice.State.RECALL_ASKED, asked.approvalIds())
                : new NotDone(((AssemblyRecallService.NotAsked) asking).code());
    }

    private Optional<String> refuseRecall(String id) {

        QualityNotice notice = qualityNoticeRepository.handled(id).orElseThrow();
        if (!notice.isOpen()) {
            return Optional.of("quality.closed-already");
        }
        return qualityNoticeRepository.recall(notice).canBeAsked()
                ? Optional.empty()
                : Optional.of("quality.recall-asked-already");
    }

    /** Closes the notice; holds and recalls stay in force. */
    public Outcome close(String id, String words) {
        if (words.isBlank() || words.length() > CLOSING_CHARACTERS_MAX) {
            return new NotDone("quality.closing-words");
        }
        return change(id, notice -> {
            if (!notice.isOpen()) {
                return new NotDone("quality.closed-already");
            }
            notice.closed();
            return note(notice, deed(QualityNotice.State.CLOSED, words.trim(), List.of()));
        });
    }

    private Outcome change(String id, Function<QualityNotice, Outcome> change) {
        return databases.inTransaction(
                user.required().organisation(),
                () -> qualityNoticeRepository
                        .handled(id)
                        .map(notice -> change.apply(notice))
                        .orElseGet(Unknown::new));
    }

    private QualityNoticeRepository.Deed deed(QualityNotice.State done, String words, List<String> made) {
        return new QualityNoticeRepository.Deed(done, user.required(), clock.millis(), words, made);
    }

    private Outcome note(QualityNotice notice, QualityNoticeRepository.Deed deed) {
        qualityNoticeRepository.step(notice, deed);
        return new Done(notice.state(), deed.outcome());
    }
}
