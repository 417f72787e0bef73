package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.goods.code.LabelAddresses;
import com.jitrace.app.goods.code.RevealingCodes;
import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelItem;
import com.jitrace.app.goods.label.LabelProof;
import com.jitrace.app.goods.label.ProofingLabels;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Draws the first label of the guided start with its real code, once its print order is approved. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ShowingFirstLabel {
    /** @param link the address in its symbol */
    public record ShownLabel(String svg, String link) {}

    private final UnitOfWork unitOfWork;
    private final ReadingFirstLabel reading;
    private final ProofingLabels proofing;
    private final RevealingCodes revealing;
    private final LabelAddresses addresses;

    @Inject
    ShowingFirstLabel(
            UnitOfWork unitOfWork,
            ReadingFirstLabel reading,
            ProofingLabels proofing,
            RevealingCodes revealing,
            LabelAddresses addresses) {
        this.unitOfWork = unitOfWork;
        this.reading = reading;
        this.proofing = proofing;
        this.revealing = revealing;
        this.addresses = addresses;
    }

    public Optional<ShownLabel> show() {
        FirstLabel now = reading.read();
        if (!now.isReadyFor(FirstLabel.Next.SCAN)
                || !(proofing.ofBatch(LabelDesign.STANDARD, now.ref(), "") instanceof LabelProof.Printable proof)) {
            return Optional.empty();
        }
        OrganisationId brand = unitOfWork.user().organisation();
        return revealing
                .item(brand, now.ref(), 0)
                .map(item -> new ShownLabel(
                        proof.svg(new LabelItem(now.ref(), 1, item.code().value(), "")),
                        addresses
                                .of(brand)
                                .digitalLink(item.gtin().value(), item.code().value())));
    }
}
