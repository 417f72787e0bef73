package com.jitrace.app.channel.evidence;

import com.jitrace.app.consumer.reportpdf.VerdictSnapshotService;
import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.pdf.PdfAttachment;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Makes the files with which the verifier checks the present record of some items. */
@ApplicationScoped
class ItemProofFileWriter {
    /** @param state the verdict that the verifier must name */
    record ItemProof(ItemNumberRange item, String code, String state, PdfAttachment file) {}

    /** @param verifier address of the program */
    record Proofs(List<ItemProof> all, String chainId, String verifier) {}

    private final ItemCodeAccessService itemCodeAccessService;
    private final VerdictSnapshotService verdictSnapshotService;
    private final VerdictProofBuilder verdictProofBuilder;
    private final BaseUrl baseUrl;

    @Inject
    ItemProofFileWriter(
            ItemCodeAccessService itemCodeAccessService,
            VerdictSnapshotService verdictSnapshotService,
            VerdictProofBuilder verdictProofBuilder,
            BaseUrl baseUrl) {
        this.itemCodeAccessService = itemCodeAccessService;
        this.verdictSnapshotService = verdictSnapshotService;
        this.verdictProofBuilder = verdictProofBuilder;
        this.baseUrl = baseUrl;
    }

    /** Leaves out an item whose proof is larger than a report's may be. */
    Proofs of(OrganisationId brand, List<ItemNumberRange> items, Texts text) {
        List<ItemProof> all = items.stream()
                .flatMap(item ->
                        itemCodeAccessService
                                .item(brand, item.ref(), item.first())
                                .map(issued -> proof(item, issued, text))
                                .stream())
                .filter(proof -> proof.file().content().length > 0)
                .toList();
        return new Proofs(all, verdictProofBuilder.chainId(), baseUrl.value() + "/static/verifier.js");
    }

    private ItemProof proof(ItemNumberRange item, IssuedItem issued, Texts text) {
        VerdictSnapshotService.Fixed fixed = verdictSnapshotService.fix(
                Optional.of(issued.gtin().value()), issued.code().value(), CheckLocation.NONE, text.language());
        String name = "proof-" + item.ref().value().toLowerCase(Locale.ROOT) + "-" + (item.first() + 1) + ".json";
        return new ItemProof(
                item,
                issued.code().value(),
                fixed.seen(),
                new PdfAttachment(name, "application/json", fixed.answered().bundle(), item.in(text)));
    }
}
