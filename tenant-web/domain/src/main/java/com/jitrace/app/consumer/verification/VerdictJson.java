package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.pagefact.PublishedItemFact;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.Optional;

/** Writes a verdict as JSON; {@link ProofJson} writes its proof. */
public final class VerdictJson {
    private static final int USUAL_CHARACTERS = 20_000;

    private VerdictJson() {}

    public static JsonObject of(Verdict verdict, Optional<VerdictProof> proof, Language language) {
        return JsonFactory.read(text(verdict, proof, language));
    }

    public static String text(Verdict verdict, Optional<VerdictProof> proof, Language language) {
        StringBuilder text = new StringBuilder(USUAL_CHARACTERS).append(withoutProof(verdict, language));
        proof.ifPresent(present -> {
            text.setLength(text.length() - 1);
            new ProofJson(text.append(",\"proof\":")).write(present);
            text.append('}');
        });
        return text.toString();
    }

    private static JsonObject withoutProof(Verdict verdict, Language language) {
        VerdictWording wording = new VerdictWording(verdict, Texts.in(language));
        JsonObjectBuilder json = JsonFactory.object()
                .add("state", verdict.state().name())
                .add("assessment", wording.assessment().name())
                .add("headline", wording.recorded())
                .add("reference", verdict.reference())
                .add("code", verdict.code())
                .add("brand", verdict.brand())
                .add("reasons", reasons(verdict))
                .add("journey", journey(verdict))
                .add("checks", checks(verdict))
                .add("waiting", JsonFactory.array(verdict.record().waiting()))
                .add("checkedAt", verdict.record().checkedAt())
                .add(
                        "record",
                        JsonFactory.object()
                                .add("height", verdict.record().height())
                                .add("time", verdict.record().blockTime()));
        verdict.item()
                .ifPresent(item -> json.add("gtin", item.gtin().value()).add("item", item.ref() + "/" + item.index()));
        verdict.product().ifPresent(sheet -> {
            JsonObjectBuilder attributes = JsonFactory.object();
            sheet.published().attributes().forEach(attributes::add);
            json.add(
                    "product",
                    JsonFactory.object()
                            .add("name", sheet.name())
                            .add("description", sheet.description())
                            .add("attributes", attributes)
                            .add("media", media(verdict, sheet)));
        });
        verdict.label().asReleased().ifPresent(sheet -> {
            JsonObjectBuilder attributes = JsonFactory.object();
            sheet.published().attributes().forEach(attributes::add);
            json.add(
                    "productAsReleased",
                    JsonFactory.object()
                            .add("name", sheet.name())
                            .add("description", sheet.description())
                            .add("attributes", attributes));
        });
        if (!verdict.standing().lot().isEmpty()) {
            json.add("lot", lot(verdict));
        }
        if (!verdict.packs().findings().isEmpty()) {
            json.add("findings", findings(verdict, language));
        }
        if (!verdict.packs().facts().isEmpty()) {
            json.add("facts", facts(verdict, Texts.in(language)));
        }
        if (!verdict.inside().isEmpty()) {
            json.add("inside", inside(verdict));
        }
        verdict.sale().ifPresent(sale -> json.add("sale", sale(sale)));
        if (!verdict.place().isEmpty()) {
            json.add("place", place(verdict.comparison()));
        }
        verdict.recall().ifPresent(recall -> json.add("recall", recall(recall)));
        if (verdict.isGuessable()) {
            json.add(
                    "possibleRecalls",
                    JsonFactory.array(verdict.label().possibleRecalls().stream()
                            .map(VerdictJson::recall)
                            .toList()));
        } else if (!verdict.serial().isEmpty()) {
            json.add("serial", verdict.serial());
        }
        verdict.owner().ifPresent(owner -> json.add("owner", owner(owner)));
        return json.build();
    }

    private static JsonObjectBuilder sale(Verdict.Sale sale) {
        JsonObjectBuilder json = JsonFactory.object()
                .add("date", sale.day())
                .add("city", sale.city())
                .add("region", sale.region())
                .add("country", sale.country());
        sale.division().ifPresent(division -> json.add("division", division));
        return json;
    }

    private static JsonObjectBuilder place(PlaceComparison comparison) {
        CheckLocation consumer = comparison.consumer();
        JsonObjectBuilder json = JsonFactory.object()
                .add("region", consumer.region())
                .add("destination", JsonFactory.array(comparison.destination()));
        if (!consumer.division().isEmpty()) {
            json.add("division", consumer.division());
        }
        comparison
                .distance()
                .ifPresent(far -> json.add("kilometres", far.kilometres()).add("from", far.area()));
        return json;
    }

    private static JsonArrayBuilder findings(Verdict verdict, Language language) {
        JsonArrayBuilder all = JsonFactory.array();
        verdict.packs()
                .findings()
                .forEach(finding -> all.add(JsonFactory.object()
                        .add("pack", finding.pack())
                        .add("severity", finding.severity().name())
                        .add("code", finding.code())
                        .add("detail", finding.in(Texts.in(language)))));
        return all;
    }

    private static JsonArrayBuilder facts(Verdict verdict, Texts text) {
        JsonArrayBuilder all = JsonFactory.array();
        for (PublishedItemFact fact : verdict.packs().facts()) {
            JsonObjectBuilder json = JsonFactory.object()
                    .add("name", fact.name())
                    .add("value", fact.value())
                    .add("entry", fact.entry())
                    .add("label", fact.label(text))
                    .add("text", fact.text(text));
            fact.file()
                    .ifPresent(file -> json.add("address", file.address())
                            .add("mediaType", file.kind().mediaType()));
            all.add(json);
        }
        return all;
    }

    private static JsonObject recall(Verdict.Recall recall) {
        return JsonFactory.object()
                .add("scope", recall.scope())
                .add("subject", recall.subject())
                .add("reason", recall.reason())
                .add("remedy", recall.remedy())
                .build();
    }

    private static JsonObjectBuilder lot(Verdict verdict) {
        LotDates days = verdict.label().days();
        JsonObjectBuilder json =
                JsonFactory.object().add("label", verdict.standing().lot());
        days.made().ifPresent(day -> json.add("made", day.toString()));
        days.expires().ifPresent(day -> json.add("expires", day.toString()));
        days.bestBefore().ifPresent(day -> json.add("bestBefore", day.toString()));
        return json;
    }

    /** What the signed record says of an owner. */
    public static JsonObjectBuilder owner(ItemOwnership owner) {
        JsonObjectBuilder json = JsonFactory.object()
                .add("key", owner.key())
                .add("entry", owner.since().entry())
                .add("since", owner.since().blockTime())
                .add("certificate", owner.certificate())
                .add("stolen", owner.stolen())
                .add("backing", owner.registration().backing())
                .add("disputed", owner.registration().disputedAt().isPresent());
        owner.recovery()
                .ifPresent(recovery -> json.add(
                        "recovery",
                        JsonFactory.object().add("key", recovery.key()).add("from", recovery.from())));
        return json;
    }

    /** Documents and videos with their public addresses. */
    private static JsonArrayBuilder media(Verdict verdict, ProductData sheet) {
        JsonArrayBuilder media = JsonFactory.array();
        verdict.item()
                .ifPresent(item -> sheet.media()
                        .forEach(file -> media.add(JsonFactory.object()
                                .add("address", file.address(item.ref()))
                                .add("sha256", file.sha256())
                                .add("mediaType", file.mediaType())
                                .add("bytes", file.bytes())
                                .add("title", file.title())
                                .add("language", file.language()))));
        return media;
    }

    /** The parts that the brand shows to everyone. */
    private static JsonArrayBuilder inside(Verdict verdict) {
        JsonArrayBuilder parts = JsonFactory.array();
        for (PublicPartView part : verdict.inside()) {
            JsonObjectBuilder json = JsonFactory.object()
                    .add("name", part.name())
                    .add("pieces", part.unit().whole(part.pieces()))
                    .add("firstBuiltIn", part.builtIn().first())
                    .add("lastBuiltIn", part.builtIn().last())
                    .add("maker", part.maker().name())
                    .add("condition", part.condition().name());
            part.unit().amount(part.pieces()).ifPresent(amount -> json.add("amount", amount));
            if (part.used()) {
                json.add("used", true);
            }
            if (part.onSuppliersNotice()) {
                json.add("suppliersNotice", true);
            }
            parts.add(json);
        }
        return parts;
    }

    private static JsonArrayBuilder reasons(Verdict verdict) {
        JsonArrayBuilder reasons = JsonFactory.array();
        verdict.reasons()
                .forEach(reason -> reasons.add(JsonFactory.object()
                        .add("question", reason.question().name())
                        .add("answer", reason.answer().name())
                        .add("id", reason.detail())
                        .add("argument", reason.argument())));
        return reasons;
    }

    /** How often the code was checked, without the times of the checks. */
    private static JsonObjectBuilder checks(Verdict verdict) {
        Verdict.Standing standing = verdict.standing();
        JsonObjectBuilder json = JsonFactory.object()
                .add("count", standing.checks())
                .add("regions", standing.regions())
                .add("firstMonth", standing.firstMonth());
        return standing.status().equals(ItemState.SOLD) ? json.add("sinceSale", standing.checksSinceSale()) : json;
    }

    private static JsonArrayBuilder journey(Verdict verdict) {
        JsonArrayBuilder steps = JsonFactory.array();
        MovementOnBehalfDetector reported = new MovementOnBehalfDetector(verdict.events());
        for (int at = 0; at < verdict.journey().size(); at++) {
            Verdict.Step step = verdict.journey().get(at);
            JsonObjectBuilder json = JsonFactory.object()
                    .add("act", step.event().act())
                    .add("time", step.event().blockTime())
                    .add("day", step.day().toString())
                    .add("country", step.event().country())
                    .add("region", step.event().region())
                    .add("city", step.city())
                    .add("by", step.byBrand() ? "brand" : "partner")
                    .add("entry", step.event().leafIndex());
            step.division().ifPresent(division -> json.add("division", division));
            if (reported.isMeans(at)) {
                json.add("means", true);
            }
            steps.add(json);
        }
        return steps;
    }
}
