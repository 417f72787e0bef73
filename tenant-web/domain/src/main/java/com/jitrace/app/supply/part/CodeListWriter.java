package com.jitrace.app.supply.part;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.CodeDownload;
import com.jitrace.app.goods.code.CodeDownloadRepository;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.code.ItemCodeAccessService.RevealedCodes;
import com.jitrace.app.goods.code.LabelAddressFinder;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Optional;

/** Writes the codes of a batch as CSV for a user to whom the brand allows it; each list is entered in the brand's downloads. */
@ApplicationScoped
class CodeListWriter {
    /** Most codes in one list, because it is built in memory. */
    static final int CODES_MAX = 100_000;

    private static final String HEADER = "item,gtin,code,digital_link\r\n";

    private final ItemCodeAccessService itemCodeAccessService;
    private final LabelAddressFinder labelAddressFinder;
    private final Clock clock;
    private final CodeBatchRepository codeBatchRepository;
    private final CodeDownloadRepository codeDownloadRepository;

    @Inject
    CodeListWriter(
            ItemCodeAccessService itemCodeAccessService,
            LabelAddressFinder labelAddressFinder,
            Clock clock,
            CodeBatchRepository codeBatchRepository,
            CodeDownloadRepository codeDownloadRepository) {
        this.itemCodeAccessService = itemCodeAccessService;
        this.labelAddressFinder = labelAddressFinder;
        this.clock = clock;
        this.codeBatchRepository = codeBatchRepository;
        this.codeDownloadRepository = codeDownloadRepository;
    }

    /**
     * Writes the list, in a transaction on the brand's database; empty when the brand has no such batch on the chain yet. It has no hidden codes,
     * with which an owner claims an item.
     *
     * @param who the user who gets the list; the entry names the organisation if it is another one
     */
    Optional<String> write(Party supplier, BatchRef ref, SignedInUser who, BaseUrl baseUrl) {
        return codeBatchRepository
                .find(ref)
                .filter(batch -> batch.count() <= CODES_MAX)
                .flatMap(batch -> itemCodeAccessService.openForPartner(
                        supplier, who.organisationName(), CodePurpose.DRAWN_LIST, ref, batch.count()))
                .map(codes -> write(codes, who, baseUrl));
    }

    private String write(RevealedCodes codes, SignedInUser who, BaseUrl baseUrl) {
        IssuedBatch batch = codes.batch();
        String gtin = batch.gtin().value();
        StringBuilder out = new StringBuilder(HEADER);
        for (int item = 0; item < batch.batchCount(); item++) {
            String code = codes.code(item).value();
            out.append(item)
                    .append(',')
                    .append(gtin)
                    .append(',')
                    .append(code)
                    .append(',')
                    .append(baseUrl.digitalLink(gtin, code))
                    .append("\r\n");
        }
        String list = out.toString();
        String sha256 = Hash.over(list.getBytes(StandardCharsets.US_ASCII)).hex();
        codeDownloadRepository.insert(new CodeDownload(batch.ref(), who, batch.batchCount(), sha256, clock.millis()));
        return list;
    }

    /** The address for {@link #write}; call it before the transaction. */
    BaseUrl address(OrganisationId brand) {
        return labelAddressFinder.of(brand);
    }
}
