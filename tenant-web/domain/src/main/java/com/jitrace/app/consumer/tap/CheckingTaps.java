package com.jitrace.app.consumer.tap;

import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.nfc.SunMessage;
import com.jitrace.app.goods.nfc.TagKeys;
import com.jitrace.app.goods.nfc.TaggedItems;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.HexFormat;
import java.util.Optional;

/** Exchanges the message of a tap for a receipt, once, and reads receipts for verdicts. */
@ApplicationScoped
public class CheckingTaps {
    private static final int BROWSER_HASH_DIGITS = 4;

    private final TaggedItems tagged;
    private final Databases databases;
    private final Events events;
    private final Keyring keyring;
    private final Clock clock;
    private final TagTapRepository tagTapRepository;

    @Inject
    CheckingTaps(
            TaggedItems tagged,
            Databases databases,
            Events events,
            Keyring keyring,
            Clock clock,
            TagTapRepository tagTapRepository) {
        this.keyring = keyring;
        this.tagged = tagged;
        this.databases = databases;
        this.events = events;
        this.clock = clock;
        this.tagTapRepository = tagTapRepository;
    }

    /** The receipt; empty for a code without a tag. The counter is stored before it returns. */
    public Optional<String> redeem(Code code, String data, String mac, Visit visit) {
        return tagged.locate(code).map(item -> {
            TagKeys keys = tagged.keys(item);
            return TapReceipt.of(
                    store(item, keys, keys.open(data, mac), visit), keys, visit.userAgent(), clock.millis());
        });
    }

    private Tap store(IssuedItem item, TagKeys keys, Optional<SunMessage> message, Visit visit) {
        return databases.inTransaction(item.brand(), () -> {
            TapHistory history = new TapHistory(item, tagTapRepository.lock(item));
            long now = clock.millis();
            int sourceHash = visit.source().hash(keyring.derived(item.brand()));
            Tap tap = message.isPresent()
                    ? history.add(message.get(), sourceHash, browserHash(keys, message.get(), visit), now)
                    : history.addInvalid(now);
            tagTapRepository.update(item, history.taps());
            history.doubt().ifPresent(doubt -> events.publish(doubt));
            return tap;
        });
    }

    /** So short that it leads back to no address. A program has none, because it passes on the taps of many people. */
    private static int browserHash(TagKeys keys, SunMessage message, Visit visit) {
        if (!visit.person()) {
            return TapHistory.NO_BROWSER;
        }
        String seal = keys.seal("browser " + message.counter() + " " + visit.address() + " " + visit.userAgent());
        return 1 + HexFormat.fromHexDigits(seal, 0, BROWSER_HASH_DIGITS);
    }

    /**
     * Empty for an item without a tag.
     *
     * @param receipt "" when there was no tap
     */
    public Optional<Tap> read(IssuedItem item, String receipt, String userAgent) {
        if (!tagged.contains(item)) {
            return Optional.empty();
        }
        return Optional.of(
                receipt.isEmpty()
                        ? new Tap(Tap.Result.NONE, 0)
                        : TapReceipt.read(receipt, tagged.keys(item), userAgent, clock.millis()));
    }
}
