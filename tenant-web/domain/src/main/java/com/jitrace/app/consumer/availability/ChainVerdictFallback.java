package com.jitrace.app.consumer.availability;

import com.jitrace.app.consumer.verification.RecallInForce;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Says what this node's chain and memory know against an item while its database fails. It never gives good news, because the database may know more. */
@ApplicationScoped
class ChainVerdictFallback {
    private static final Logger LOG = Logger.getLogger(ChainVerdictFallback.class.getName());

    private final ChainGateway chain;
    private final OutageItemWarningCache outageItemWarningCache;

    @Inject
    ChainVerdictFallback(ChainGateway chain, OutageItemWarningCache outageItemWarningCache) {
        this.chain = chain;
        this.outageItemWarningCache = outageItemWarningCache;
    }

    /** @param asked gives the code and the time */
    Verdict of(Optional<String> gtin, Verdict asked) {
        try {
            return Code.read(asked.code())
                    .flatMap(code -> judge(gtin, code, asked))
                    .orElseGet(() -> unavailable(asked));
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "the chain could not answer in place of the database: {0}", e.toString());
            return unavailable(asked);
        }
    }

    private Optional<Verdict> judge(Optional<String> gtin, Code code, Verdict asked) {
        Optional<IssuedItem> issued;
        try {
            issued = outageItemWarningCache.locate(code);
        } catch (RuntimeException e) {
            LOG.log(Level.FINE, "the batch's key is not in memory, so only recalls of all its items are found", e);
            return ChainStateItem.read(chain, code.ref(), Optional.empty())
                    .map(batch -> judge(asked, batch, Optional.empty()));
        }
        return issued.filter(item -> gtin.map(item.gtin().value()::equals).orElse(true))
                .flatMap(item -> ChainStateItem.read(chain, item.ref(), Optional.of(item.index()))
                        .map(recorded -> judge(asked, recorded, Optional.of(item))));
    }

    /** @param located empty if only its batch is known */
    private Verdict judge(Verdict asked, ChainStateItem item, Optional<IssuedItem> located) {
        Optional<RecallInForce> recall =
                item.recallScope().map(scope -> asked.recall().orElseGet(() -> new RecallInForce(scope, "", "", "")));
        Verdict known = withoutItem(asked, item.brand(), recall);
        if (recall.isPresent()) {
            return known.with(VerdictState.RECALLED, status("recalled"));
        } else if (item.isStolen()) {
            return known.with(VerdictState.STOLEN, status("stolen"));
        } else if (Set.of("cancelled", "destroyed").contains(item.status())) {
            return known.with(VerdictState.CANCELLED, status(item.status()));
        } else if (located.isPresent() && Set.of("", "issued").contains(item.status())) {
            return known.with(VerdictState.NOT_RELEASED, status("issued"));
        } else if (located.filter(outageItemWarningCache::isLost).isPresent()) {
            return known.with(VerdictState.MISMATCH, status("lost"));
        } else if (located.filter(outageItemWarningCache::isCopied).isPresent()) {
            return known.with(
                    VerdictState.REPEATED,
                    new Verdict.Reason(Verdict.Question.HISTORY, Verdict.Answer.DIFFERS, "history.copied", ""));
        }
        return Set.of("sold", "owned").contains(item.status())
                ? unavailable(asked).with(VerdictState.UNAVAILABLE, status("sold"))
                : unavailable(asked);
    }

    private static Verdict.Reason status(String word) {
        return new Verdict.Reason(Verdict.Question.STATUS, Verdict.Answer.DIFFERS, "status." + word, "");
    }

    private static Verdict unavailable(Verdict asked) {
        return withoutItem(asked, "", Optional.empty());
    }

    private static Verdict withoutItem(Verdict asked, String brand, Optional<RecallInForce> recall) {
        return Verdict.withoutItem(
                VerdictState.UNAVAILABLE,
                asked.code(),
                brand,
                recall,
                asked.record().checkedAt());
    }
}
