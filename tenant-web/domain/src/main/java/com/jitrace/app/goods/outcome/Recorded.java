package com.jitrace.app.goods.outcome;

import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.Optional;

/** Result of recording what happened to items. */
public sealed interface Recorded {
    /**
     * Recorded, and on its way to the chain.
     *
     * @param outboxIds rows in the organisation's outbox, at least one for each brand of the items
     */
    record Waiting(List<Long> outboxIds, int items) implements Recorded {
        public Waiting {
            outboxIds = List.copyOf(outboxIds);
        }
    }

    /** Nothing was recorded. */
    record NotRecorded(List<Trouble> troubles) implements Recorded {
        public NotRecorded {
            troubles = List.copyOf(troubles);
        }
    }

    /**
     * A reason.
     *
     * @param subject the code, batch, items or unit concerned, or ""
     * @param code key of the text that says what to do
     * @param hindrance the goods and their obstacle, if that is the reason; the text then names the goods
     * @param region the place and the authorised ones, if that is the reason
     */
    record Trouble(String subject, String code, Optional<Hindrance> hindrance, Optional<UncoveredRegion> region) {
        public Trouble(String subject, String code, Optional<Hindrance> hindrance) {
            this(subject, code, hindrance, Optional.empty());
        }

        public Trouble(String subject, String code) {
            this(subject, code, Optional.empty());
        }

        /** The text of a reason that is no hindrance. */
        public String sentence(Texts texts) {
            return region.map(one -> one.sentence(texts)).orElseGet(() -> texts.say(code));
        }
    }
}
