package com.jitrace.app.leaving;

import com.jitrace.app.goods.serial.LabelLink;
import com.jitrace.app.goods.serial.store.LinkedCodeRepository;
import com.jitrace.app.goods.serial.store.SerialIndexRepository;
import com.jitrace.app.goods.serial.store.SerialTextReader;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the texts that are linked to items. Only their keyed hashes are stored, so the key goes with them. */
@ApplicationScoped
class LinkedLabelExportWriter {
    private static final int PAGE_ROWS_MAX = 1_000;

    private final Databases databases;
    private final SerialTextReader serialTextReader;
    private final SerialIndexRepository serialIndexRepository;
    private final LinkedCodeRepository linkedCodeRepository;

    @Inject
    LinkedLabelExportWriter(
            Databases databases,
            SerialTextReader serialTextReader,
            SerialIndexRepository serialIndexRepository,
            LinkedCodeRepository linkedCodeRepository) {
        this.databases = databases;
        this.serialTextReader = serialTextReader;
        this.serialIndexRepository = serialIndexRepository;
        this.linkedCodeRepository = linkedCodeRepository;
    }

    /** Only for an export that a second administrator has approved. */
    void write(OrganisationId brand, ExportZip zip) throws IOException {
        if (databases.readOnly(
                brand,
                () -> Stream.of(LabelLink.RANDOM, LabelLink.GUESSABLE, LabelLink.HIDDEN)
                        .allMatch(kind -> linkedCodeRepository.count(kind) == 0))) {
            return;
        }
        zip.file("links/key.txt");
        zip.line(HexFormat.of()
                .formatHex(databases
                        .readOnly(brand, () -> serialTextReader.secret(brand))
                        .orElseThrow()
                        .indexKey()));
        zip.file("links/labels.csv");
        zip.line("hash,gtin,batch,item,kind");
        for (List<SerialIndexRepository.Link> page = page(brand, Optional.empty());
                !page.isEmpty();
                page = page(brand, Optional.of(page.getLast()))) {
            page.forEach(link -> zip.line(line(link)));
            zip.alive();
        }
    }

    private List<SerialIndexRepository.Link> page(OrganisationId brand, Optional<SerialIndexRepository.Link> last) {
        return databases.readOnly(brand, () -> serialIndexRepository.linksAfter(last, PAGE_ROWS_MAX));
    }

    private static String line(SerialIndexRepository.Link link) {
        String gtin = link.gtin() == 0 ? "" : String.format(Locale.ROOT, "%014d", link.gtin());
        return String.join(
                ",",
                link.hash(),
                gtin,
                link.ref().value(),
                String.valueOf(link.index()),
                link.kind().name());
    }
}
