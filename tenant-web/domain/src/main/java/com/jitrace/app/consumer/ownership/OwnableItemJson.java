package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.unsealing.ItemUnsealing;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictJson;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;

/** Writes what an owner's phone needs to show an item and to sign for it. All of it is public for a reader of the code. */
public final class OwnableItemJson {
    private OwnableItemJson() {}

    /**
     * For whoever has the code.
     *
     * @param returnable whether the chain lets an owner give an item up
     * @param waiting whether an owner's act is on its way to the chain
     */
    public static JsonObject withCode(OwnableItem item, Language language, boolean returnable, boolean waiting) {
        JsonObjectBuilder json = of(item, language);
        item.verdict()
                .unsealing()
                .map(ItemUnsealing::area)
                .filter(area -> area.contains("-"))
                .ifPresent(area -> json.add("openedIn", area));
        return json.add("code", item.verdict().code())
                .add("returnable", returnable)
                .add("waiting", waiting)
                .add(
                        "handedOnBy",
                        JsonFactory.array(
                                ItemOwnership.handedOnBy(item.verdict().events())))
                .build();
    }

    /** @param holds whether the owner for whom a certificate was made still has the item */
    public static JsonObject ofCertificate(OwnableItem item, Language language, boolean holds) {
        return of(item, language).add("holds", holds).build();
    }

    /** Without the code, for readers of a proof link. */
    public static JsonObjectBuilder of(OwnableItem item, Language language) {
        Verdict verdict = item.verdict();
        VerdictWording wording = new VerdictWording(verdict, Texts.in(language));
        JsonObjectBuilder json = JsonFactory.object()
                .add("chain", item.chain())
                .add("item", item.id())
                .add("sequence", item.sequence())
                .add("now", item.now())
                .add("state", verdict.state().name())
                .add("headline", wording.recorded())
                .add("advice", wording.advice())
                .add("notes", JsonFactory.array(wording.notesWithParts()))
                .add("warned", wording.hasWarningNote())
                .add("brand", verdict.brand())
                .add("sold", verdict.standing().status().equals(ItemState.SOLD));
        verdict.productAsReleased().ifPresent(sheet -> {
            json.add("product", sheet.words(wording.text()).name())
                    .add("signs", JsonFactory.array(sheet.words(wording.text()).signs()));
            sheet.pictures().stream()
                    .findFirst()
                    .ifPresent(hash ->
                            json.add("picture", "/media/" + item.issued().ref() + "/" + hash + ".jpg"));
        });
        if (!verdict.comparison().country().isEmpty()) {
            json.add("country", verdict.comparison().country());
        }
        PurchaseDetails.firstDay(item).ifPresent(day -> json.add("firstDay", day.toString()));
        verdict.owner().ifPresent(owner -> json.add("owner", VerdictJson.owner(owner)));
        verdict.owner()
                .map(ItemOwnership::registration)
                .ifPresent(registration -> registration.disputedAt().ifPresent(since -> {
                    JsonObjectBuilder dispute = JsonFactory.object().add("since", since);
                    registration.voidableFrom().ifPresent(from -> dispute.add("voidableFrom", from));
                    json.add("dispute", dispute);
                }));
        FirstOwnerClaimService.obstacle(verdict).ifPresent(why -> json.add("notClaimable", why.name()));
        return json;
    }
}
