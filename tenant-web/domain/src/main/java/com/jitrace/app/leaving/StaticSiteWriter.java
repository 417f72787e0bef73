package com.jitrace.app.leaving;

import com.jitrace.app.consumer.checker.OfflineCheckerFiles;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.code.ItemCodeAccessService.RevealedCodes;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.PassportSchema;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.proof.ExportedSiteVerifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the static site that answers for a brand's codes and passports without this service (docs/protect/checking.md). */
@ApplicationScoped
class StaticSiteWriter {
    /** Each code is a file, and the ZIP's directory is kept in memory until its end. */
    static final long CODES_MAX = 250_000;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ItemCodeAccessService itemCodeAccessService;
    private final StaticSiteRecordWriter staticSiteRecordWriter;
    private final ChainGateway chain;
    private final DataExportQueries dataExportQueries;

    @Inject
    StaticSiteWriter(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ItemCodeAccessService itemCodeAccessService,
            StaticSiteRecordWriter staticSiteRecordWriter,
            ChainGateway chain,
            DataExportQueries dataExportQueries) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.itemCodeAccessService = itemCodeAccessService;
        this.staticSiteRecordWriter = staticSiteRecordWriter;
        this.chain = chain;
        this.dataExportQueries = dataExportQueries;
    }

    void write(OrganisationId brand, List<BatchRef> batches, ExportZip zip) throws IOException, InterruptedException {
        Set<PassportSchema> schemas = new HashSet<>();
        for (BatchRef ref : batches) {
            int count = itemCodeAccessService.findBatch(ref).orElseThrow().batchCount();
            RevealedCodes codes = itemCodeAccessService
                    .open(brand, CodePurpose.APPROVED_FILE, ref, count)
                    .orElseThrow();
            for (int index = 0; index < count; index++) {
                IssuedItem item = codes.item(index);
                writeRecord(zip, item.code().value(), staticSiteRecordWriter.ofItem(item, schemas));
                zip.stepDone();
            }
        }
        writePassports(brand, schemas, zip);
        for (String page : List.of("index.html", "404.html")) {
            zip.file("site/" + page).write(OfflineCheckerFiles.read(OfflineCheckerFiles.SITE_PAGE));
        }
        for (String asset : OfflineCheckerFiles.SITE_ASSETS) {
            zip.file("site/static/" + asset).write(OfflineCheckerFiles.read(asset));
        }
        zip.file(OfflineCheckerFiles.PROGRAM).write(OfflineCheckerFiles.program());
        zip.file(OfflineCheckerFiles.JAVA_PROGRAM).write(OfflineCheckerFiles.read(OfflineCheckerFiles.JAVA_PROGRAM));
        // last, so that the succession reaches the validators of each record
        zip.file("site/static/chain.json");
        zip.line(settings(brand));
    }

    private void writePassports(OrganisationId brand, Set<PassportSchema> schemas, ExportZip zip)
            throws IOException, InterruptedException {
        List<String> names = new ArrayList<>();
        for (ProductIdentifier goods : modelsAndLots(brand)) {
            zip.alive();
            Optional<JsonObject> record = staticSiteRecordWriter.ofGoods(brand, goods, schemas);
            if (record.isPresent()) {
                names.add(goods.gtin() + "/" + goods.lot());
                writeRecord(zip, names.getLast(), record.get());
            }
        }
        zip.file("site-passports.txt");
        names.forEach(zip::line);
        for (PassportSchema schema : schemas) {
            byte[] bytes = schema.json().canonical();
            zip.file("site/static/" + Hash.over(bytes).hex() + ".json").write(bytes);
        }
    }

    private List<ProductIdentifier> modelsAndLots(OrganisationId brand) {
        return databases.inTransaction(brand, dataExportQueries::modelsAndLots);
    }

    private static void writeRecord(ExportZip zip, String name, JsonObject record) throws IOException {
        zip.file("site" + ExportedSiteVerifier.path(name));
        zip.line(record);
    }

    private JsonObject settings(OrganisationId brand) {
        JsonObjectBuilder texts = JsonFactory.object();
        for (Language language : Language.CONSOLE) {
            JsonObjectBuilder words = JsonFactory.object();
            Stream.of(
                            "site-copy.",
                            "why.status.",
                            "act.",
                            "start.title",
                            "start.go",
                            "passport.none",
                            "passport.stated",
                            "passport.archived")
                    .forEach(prefix -> Texts.in(language).startingWith(prefix).forEach(words::add));
            texts.add(language.tag(), words);
        }
        return JsonFactory.object()
                .add("brand", organisationDirectory.find(brand).orElseThrow().name())
                .add("genesis", JsonFactory.read(new String(chain.genesis().canonical(), StandardCharsets.UTF_8)))
                .add(
                        "succession",
                        JsonFactory.read(new String(chain.succession().canonical(), StandardCharsets.UTF_8)))
                .add("texts", texts)
                .build();
    }
}
