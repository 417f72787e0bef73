package com.jitrace.app.goods.nfc;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeDownloadService;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.code.ItemCodeAccessService.RevealedCodes;
import com.jitrace.app.goods.code.LabelAddressFinder;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.PrivateResultFile;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The job that writes the set-up file for an encoder. From its end on, the items count as tagged. */
@ApplicationScoped
class NfcSetupFileJob implements JobHandler {
    private static final String HEADER =
            "item,serial,url,picc_data_offset,mac_offset,ndef_file,file_settings,key0,key1,key2,key3,key4\r\n";

    private final Databases databases;
    private final ItemCodeAccessService itemCodeAccessService;
    private final LabelAddressFinder labelAddressFinder;
    private final Clock clock;
    private final NfcTagRangeRepository nfcTagRangeRepository;

    @Inject
    NfcSetupFileJob(
            Databases databases,
            ItemCodeAccessService itemCodeAccessService,
            LabelAddressFinder labelAddressFinder,
            Clock clock,
            NfcTagRangeRepository nfcTagRangeRepository) {
        this.databases = databases;
        this.itemCodeAccessService = itemCodeAccessService;
        this.labelAddressFinder = labelAddressFinder;
        this.clock = clock;
        this.nfcTagRangeRepository = nfcTagRangeRepository;
    }

    @Override
    public String kind() {
        return CodeDownloadService.TAG_FILE_KIND;
    }

    @Override
    public long smallStepsMax() {
        return 10_000;
    }

    @Override
    public JobResult run(JobRun run) throws IOException {
        OrganisationId brand = run.organisation();
        BatchRef ref = new BatchRef(run.parameters().text("batch"));
        int first = Math.toIntExact(run.parameters().whole("first"));
        int last = first + Math.toIntExact(run.parameters().whole("count")) - 1;
        BaseUrl site = labelAddressFinder.of(brand);
        RevealedCodes revealed = itemCodeAccessService
                .open(brand, CodePurpose.TAG_FILE, ref, last - first + 1L)
                .orElseThrow();
        String gtin = revealed.batch().gtin().value();
        Function<Code, NfcTagContent> content = code -> new NfcTagContent(site.digitalLink(gtin, code.value()));
        List<Code> codes = revealed.codes(IntStream.rangeClosed(first, last));
        if (!content.apply(codes.getFirst()).fitsOnChip()) {
            return new JobResult.NotDone("tags.address-too-long", site.host());
        }
        byte[] secret = revealed.tagSecret();
        PrivateResultFile result = new PrivateResultFile(run);
        try (OutputStream out = result.open()) {
            out.write(HEADER.getBytes(StandardCharsets.US_ASCII));
            for (int done = 0; done < codes.size(); done++) {
                Code code = codes.get(done);
                out.write(line(first + done, code, content.apply(code), new NfcTagKeys(secret, code)));
                run.progress(done, codes.size());
            }
        }
        databases.inTransaction(brand, () -> {
            run.passPointOfNoReturn();
            nfcTagRangeRepository.insert(run.id(), ref, first, last, clock.millis());
            return true;
        });
        String name = "nfc-" + ref + "-" + first + "-" + last + ".csv";
        return new JobResult.Finished(Optional.of(result.written(name, "text/csv", codes.size())), ref.value());
    }

    private static byte[] line(int item, Code code, NfcTagContent content, NfcTagKeys keys) {
        List<String> cells = new ArrayList<>(List.of(
                String.valueOf(item),
                code.value(),
                content.template(),
                String.valueOf(content.dataOffset()),
                String.valueOf(content.macOffset()),
                content.ndefFile(),
                content.fileSettings()));
        for (int number = 0; number < NfcTagKeys.KEYS; number++) {
            cells.add(HexFormat.of().withUpperCase().formatHex(keys.key(number)));
        }
        return (String.join(",", cells) + "\r\n").getBytes(StandardCharsets.US_ASCII);
    }
}
