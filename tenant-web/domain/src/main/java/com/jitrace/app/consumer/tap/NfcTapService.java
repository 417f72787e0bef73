package com.jitrace.app.consumer.tap;

import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.nfc.NfcSunMessage;
import com.jitrace.app.goods.nfc.NfcTagKeys;
import com.jitrace.app.goods.nfc.TaggedItemLookup;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.HexFormat;
import java.util.Optional;

/** Exchanges the message of a tap for a receipt, once, and reads receipts for verdicts. */
@ApplicationScoped
public class NfcTapService {
    private static final int BROWSER_HASH_DIGITS = 4;

    private final TaggedItemLookup taggedItemLookup;
    private final Databases databases;
    private final EventPublisher eventPublisher;
    private final Keyring keyring;
    private final Clock clock;
    private final NfcTapRepository nfcTapRepository;

    @Inject
    NfcTapService(
            TaggedItemLookup taggedItemLookup,
            Databases databases,
            EventPublisher eventPublisher,
            Keyring keyring,
            Clock clock,
            NfcTapRepository nfcTapRepository) {
        this.keyring = keyring;
        this.taggedItemLookup = taggedItemLookup;
        this.databases = databases;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.nfcTapRepository = nfcTapRepository;
    }

    /** The receipt; empty for a code without a tag. The counter is stored before it returns. */
    public Optional<String> redeem(Code code, String data, String mac, CheckVisitorData visit) {
        return taggedItemLookup.locate(code).map(item -> {
            NfcTagKeys keys = taggedItemLookup.keys(item);
            return NfcTapReceipt.of(
                    store(item, keys, keys.open(data, mac), visit), keys, visit.userAgent(), clock.millis());
        });
    }

    private TagTapStatus store(
            IssuedItem item, NfcTagKeys keys, Optional<NfcSunMessage> message, CheckVisitorData visit) {
        return databases.inTransaction(item.brand(), () -> {
            NfcTapHistory history = new NfcTapHistory(item, nfcTapRepository.lock(item));
            long now = clock.millis();
            int sourceHash = visit.source().hash(keyring.derived(item.brand()));
            TagTapStatus tap = message.isPresent()
                    ? history.add(message.get(), sourceHash, browserHash(keys, message.get(), visit), now)
                    : history.addInvalid(now);
            nfcTapRepository.update(item, history.taps());
            history.doubt().ifPresent(doubt -> eventPublisher.publish(doubt));
            return tap;
        });
    }

    /** So short that it leads back to no address. A program has none, because it passes on the taps of many people. */
    private static int browserHash(NfcTagKeys keys, NfcSunMessage message, CheckVisitorData visit) {
        if (!visit.person()) {
            return NfcTapHistory.NO_BROWSER;
        }
        String seal = keys.seal("browser " + message.counter() + " " + visit.address() + " " + visit.userAgent());
        return 1 + HexFormat.fromHexDigits(seal, 0, BROWSER_HASH_DIGITS);
    }

    /**
     * Empty for an item without a tag.
     *
     * @param receipt "" when there was no tap
     */
    public Optional<TagTapStatus> read(IssuedItem item, String receipt, String userAgent) {
        if (!taggedItemLookup.contains(item)) {
            return Optional.empty();
        }
        return Optional.of(
                receipt.isEmpty()
                        ? new TagTapStatus(TagTapStatus.Result.NONE, 0)
                        : NfcTapReceipt.read(receipt, taggedItemLookup.keys(item), userAgent, clock.millis()));
    }
}
