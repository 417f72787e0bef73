package com.jitrace.app.leaving;

import com.jitrace.app.goods.adoption.AdoptionQueries;
import com.jitrace.app.goods.code.WritingCodeExport;
import com.jitrace.app.goods.media.MediaCleanupRepository;
import com.jitrace.app.goods.media.MediaFile;
import com.jitrace.app.goods.media.PictureRepository;
import com.jitrace.app.goods.media.ProductFiles;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.SecretResult;
import com.jitrace.app.organisation.schema.TableCatalogue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.IssuedCodeQueries;
import com.jitrace.app.sync.readmodel.ItemHistoryQueries;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The job that writes an organisation's export (docs/spec/documents.md); nothing of it is held in memory. */
@ApplicationScoped
class WritingEverything implements JobHandler {
    /** Files and proofs, beside a step for each table, each batch of codes and each code of the site. */
    private static final int FURTHER_STEPS = 2;

    private final Databases databases;
    private final ChainGateway chain;
    private final WritingCodeExport codes;
    private final ProductFiles media;
    private final ExportedSite site;
    private final AdoptionQueries adoptionQueries;
    private final MediaCleanupRepository mediaCleanupRepository;
    private final PictureRepository pictureRepository;
    private final ExportQueries exportQueries;
    private final TableExportQueries.Factory tableExportQueriesFactory;
    private final ItemHistoryQueries itemHistoryQueries;
    private final IssuedCodeQueries issuedCodeQueries;
    private final TableCatalogue tableCatalogue;

    @Inject
    WritingEverything(
            Databases databases,
            ChainGateway chain,
            WritingCodeExport codes,
            ProductFiles media,
            ExportedSite site,
            AdoptionQueries adoptionQueries,
            MediaCleanupRepository mediaCleanupRepository,
            PictureRepository pictureRepository,
            ExportQueries exportQueries,
            TableExportQueries.Factory tableExportQueriesFactory,
            ItemHistoryQueries itemHistoryQueries,
            IssuedCodeQueries issuedCodeQueries,
            TableCatalogue tableCatalogue) {
        this.tableCatalogue = tableCatalogue;
        this.issuedCodeQueries = issuedCodeQueries;
        this.site = site;
        this.databases = databases;
        this.chain = chain;
        this.codes = codes;
        this.media = media;
        this.adoptionQueries = adoptionQueries;
        this.mediaCleanupRepository = mediaCleanupRepository;
        this.pictureRepository = pictureRepository;
        this.exportQueries = exportQueries;
        this.tableExportQueriesFactory = tableExportQueriesFactory;
        this.itemHistoryQueries = itemHistoryQueries;
    }

    @Override
    public String kind() {
        return ExportingEverything.KIND;
    }

    @Override
    public JobResult run(JobRun run) throws IOException, InterruptedException {
        OrganisationId own = run.organisation();
        List<String> batches = run.parameters().whole("codes") == 1
                ? databases.inTransaction(own, () -> exportQueries.certifiedBatches())
                : List.of();
        long siteCodes = run.parameters().optionalWhole("site").isPresent()
                ? databases.inTransaction(own, issuedCodeQueries::count)
                : 0;
        if (siteCodes > ExportedSite.CODES_MAX) {
            return new JobResult.NotDone("leaving.SITE_TOO_LARGE", "");
        }
        SecretResult result = new SecretResult(run);
        ExportZip zip = new ExportZip(
                run, result.open(), siteCodes + tableCatalogue.exported().size() + batches.size() + FURTHER_STEPS);
        try (zip) {
            TableExportQueries tables = tableExportQueriesFactory.create(databases, own, zip);
            tables.writeAccounts();
            for (String table : tableCatalogue.exported()) {
                tables.write(table);
                zip.stepDone();
            }
            Set<String> adopted = databases.readOnly(own, adoptionQueries::batches);
            for (String ref : batches) {
                if (adopted.contains(ref)) {
                    codes.writeSerials(run, ref, zip.file("serials/" + ref + ".txt"), zip::alive);
                }
                codes.writeBatch(run, ref, zip.file("codes/" + ref + ".csv"), item -> zip.alive());
                codes.writeSalts(run, ref, zip.file("codes/" + ref + ".salts"), item -> zip.alive());
                zip.stepDone();
            }
            if (siteCodes > 0) {
                site.write(own, batches, zip);
            }
            writeFiles(own, zip, siteCodes > 0);
            zip.stepDone();
            new ExportedProofs(databases, exportQueries, itemHistoryQueries, chain, own, zip).write();
        }
        return new JobResult.Finished(
                Optional.of(result.written("jitrace-export.zip", "application/zip", zip.files())), "");
    }

    private void writeFiles(OrganisationId own, ExportZip zip, boolean withSite) throws IOException {
        for (String hash : databases.inTransaction(own, () -> pictureRepository.hashes())) {
            for (byte[] picture : databases.inTransaction(own, () -> pictureRepository.content(hash))) {
                zip.file("files/" + hash + ".jpg").write(picture);
                if (withSite) {
                    zip.file("site/static/" + hash + ".jpg").write(picture);
                }
            }
        }
        for (String hash : databases.inTransaction(own, () -> mediaCleanupRepository.hashes())) {
            Optional<MediaFile> file = media.find(own, hash);
            if (file.isPresent()) {
                media.content(own, file.get())
                        .write(
                                0,
                                file.get().bytes() - 1,
                                zip.file("files/" + hash + "."
                                        + file.get().kind().ending()));
            }
        }
    }
}
