package com.jitrace.app.leaving;

import com.jitrace.app.consumer.availability.ScanVerdictService;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictJson;
import com.jitrace.app.consumer.verification.VerdictProof;
import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.passport.reading.PassportReadResult;
import com.jitrace.app.passport.reading.PublicPassportService;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.Passport;
import com.jitrace.app.passport.version.PassportAccessGroupValues;
import com.jitrace.app.passport.version.PassportSchema;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.Language;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.spi.PassportField.Access;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes the files with which an exported site answers. None contains a code, so that the site's host cannot copy labels. */
@ApplicationScoped
class StaticSiteRecordWriter {
    private static final int WAITS_MAX = 120;
    private static final long WAIT_MILLIS = 250;

    private final ScanVerdictService scanVerdictService;
    private final VerdictProofBuilder verdictProofBuilder;
    private final PublicPassportService publicPassportService;
    private final CodeLookup codeLookup;

    @Inject
    StaticSiteRecordWriter(
            ScanVerdictService scanVerdictService,
            VerdictProofBuilder verdictProofBuilder,
            PublicPassportService publicPassportService,
            CodeLookup codeLookup) {
        this.codeLookup = codeLookup;
        this.scanVerdictService = scanVerdictService;
        this.verdictProofBuilder = verdictProofBuilder;
        this.publicPassportService = publicPassportService;
    }

    /** Waits until the published checkpoint has the item's last step. Adds the schemas that its passport names to the set. */
    JsonObject ofItem(IssuedItem item, Set<PassportSchema> schemas) throws InterruptedException {
        Optional<Code> carrier = codeLookup.carrier(item);
        for (int waits = 0; waits < WAITS_MAX; waits++) {
            ProvableVerdict found = carrier.isPresent()
                    ? scanVerdictService.verifyLabelToProve(item.code())
                    : scanVerdictService.verifyToProve(
                            Optional.empty(), item.code().value(), CheckLocation.NONE);
            Optional<VerdictProof> proof = verdictProofBuilder
                    .prove(found)
                    .filter(made -> made.state().item().isPresent()
                            && found.verdict().events().stream()
                                    .allMatch(event -> event.leafIndex()
                                            < made.state().blockProof().index()));
            if (proof.isPresent()) {
                Verdict verdict = provable(found.verdict());
                JsonObjectBuilder record = JsonFactory.object().add("answer", answer(verdict, proof));
                carrier.filter(code -> verdict.standing().status().equals(ItemState.ISSUED))
                        .ifPresent(code -> record.add("carrier", hiddenFromHost(code, item.code())));
                ExportedItemPageWarning.of(verdict).ifPresent(warning -> record.add("warning", warning));
                Optional<Passport> passport = publicPassportService.pageOf(item).flatMap(this::passport);
                if (passport.isPresent()) {
                    record.add("passport", layers(passport.get(), schemas));
                }
                return record.build();
            }
            Thread.sleep(WAIT_MILLIS);
        }
        throw new IllegalStateException("no proof for item " + item.ref() + "/" + item.index());
    }

    /** The item's code under a pad that only the reader of the linked label can make. A label has one item, so no pad is used twice. */
    private static String hiddenFromHost(Code carrier, Code label) {
        byte[] pad = Hash.over(("jitrace/v1/site-link\n" + label.value()).getBytes(StandardCharsets.UTF_8))
                .bytes();
        byte[] code = carrier.value().getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at < code.length; at++) {
            code[at] ^= pad[at];
        }
        return HexFormat.of().formatHex(code);
    }

    private static JsonObjectBuilder answer(Verdict verdict, Optional<VerdictProof> proof) {
        JsonObjectBuilder answer = JsonFactory.object();
        JsonObject whole = VerdictJson.of(verdict, proof.map(VerdictProof::forSite), Language.ENGLISH);
        whole.forEach(answer::add);
        // the checkers warn by these; the reason about the issue would name an adopted serial
        List<JsonObject> doubts = whole.getJsonArray("reasons").getValuesAs(JsonObject.class).stream()
                .filter(reason -> !reason.getString("answer").equals(Verdict.Answer.FITS.name()))
                .toList();
        List.of("code", "serial", "headline", "reference", "checks", "findings", "inside", "facts")
                .forEach(answer::remove);
        return answer.add("reasons", JsonFactory.array(doubts));
    }

    /** A brand that leaves often has no licence any more, which no proof shows. */
    private static Verdict provable(Verdict verdict) {
        if (verdict.state() != VerdictState.RETIRED) {
            return verdict;
        }
        String status = verdict.standing().status();
        VerdictState state = switch (status) {
            case ItemState.RELEASED -> VerdictState.OPEN;
            case ItemState.SOLD -> VerdictState.SOLD;
            case ItemState.CONSUMED -> VerdictState.MISMATCH;
            case ItemState.CANCELLED, ItemState.DESTROYED -> VerdictState.CANCELLED;
            default -> VerdictState.NOT_RELEASED;
        };
        Verdict.Answer answer = state == VerdictState.OPEN ? Verdict.Answer.FITS : Verdict.Answer.DIFFERS;
        return verdict.with(state, new Verdict.Reason(Verdict.Question.STATUS, answer, "status." + status, ""));
    }

    /** The passport of a model or lot, if this brand has one. */
    Optional<JsonObject> ofGoods(OrganisationId brand, ProductIdentifier goods, Set<PassportSchema> schemas)
            throws InterruptedException {
        Optional<Passport> passport =
                passport(goods.path()).filter(one -> one.subject().brand().equals(brand));
        return passport.isEmpty()
                ? Optional.empty()
                : Optional.of(JsonFactory.object()
                        .add("product", passport.get().subject().productName())
                        .add("passport", layers(passport.get(), schemas))
                        .build());
    }

    private Optional<Passport> passport(String path) {
        return publicPassportService.read(path, PublicPassportService.NEWEST, "")
                        instanceof PassportReadResult.Shown shown
                ? Optional.of(shown.passport())
                : Optional.empty();
    }

    /** The public values of each layer with their proof. */
    private JsonArrayBuilder layers(Passport passport, Set<PassportSchema> schemas) throws InterruptedException {
        JsonArrayBuilder layers = JsonFactory.array();
        for (PassportVersion layer : passport.layers()) {
            schemas.add(layer.schema());
            PassportAccessGroupValues open = layer.openings().stream()
                    .filter(one -> one.group() == Access.PUBLIC)
                    .findFirst()
                    .orElseThrow();
            layers.add(JsonFactory.object()
                    .add("header", layer.header().toString())
                    .add("salt", open.salt())
                    .add("values", open.values().toString())
                    .add("index", layer.anchor().index())
                    .add("size", layer.anchor().size())
                    .add("path", layer.anchor().path())
                    .add(
                            "entry",
                            JsonFactory.read(ProofExportWriter.published(
                                            () -> publicPassportService.proof(layer),
                                            "the passport of " + layer.subject())
                                    .toString())));
        }
        return layers;
    }
}
