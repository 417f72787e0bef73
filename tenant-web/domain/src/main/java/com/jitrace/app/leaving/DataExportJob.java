package com.jitrace.app.leaving;

import com.jitrace.app.goods.adoption.AdoptedBatchQueries;
import com.jitrace.app.goods.code.CodeExportJob;
import com.jitrace.app.goods.media.MediaFile;
import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.goods.media.MediaFileQueries;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.PrivateResultFile;
import com.jitrace.app.organisation.schema.TableCatalogue;
import com.jitrace.app.organisation.storage.StoredFileKind;
import com.jitrace.app.organisation.storage.StoredFileRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.IssuedCodeQueries;
import com.jitrace.app.sync.readmodel.ItemHistoryQueries;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The job that writes an organisation's export (docs/spec/documents.md); nothing of it is held in memory. */
@ApplicationScoped
class DataExportJob implements JobHandler {
    /** Files and proofs, beside a step for each table, each batch of codes and each code of the site. */
    private static final int FURTHER_STEPS = 2;

    private final Databases databases;
    private final ChainGateway chain;
    private final CodeExportJob codeExportJob;
    private final MediaFileFinder mediaFileFinder;
    private final StaticSiteWriter staticSiteWriter;
    private final AdoptedBatchQueries adoptedBatchQueries;
    private final MediaFileQueries mediaFileQueries;
    private final StoredFileRepository storedFileRepository;
    private final DataExportQueries dataExportQueries;
    private final TableExportQueries tableExportQueries;
    private final ItemHistoryQueries itemHistoryQueries;
    private final IssuedCodeQueries issuedCodeQueries;
    private final TableCatalogue tableCatalogue;
    private final LinkedLabelExportWriter linkedLabelExportWriter;

    @Inject
    DataExportJob(
            Databases databases,
            ChainGateway chain,
            CodeExportJob codeExportJob,
            MediaFileFinder mediaFileFinder,
            StaticSiteWriter staticSiteWriter,
            AdoptedBatchQueries adoptedBatchQueries,
            MediaFileQueries mediaFileQueries,
            StoredFileRepository storedFileRepository,
            DataExportQueries dataExportQueries,
            TableExportQueries tableExportQueries,
            ItemHistoryQueries itemHistoryQueries,
            IssuedCodeQueries issuedCodeQueries,
            TableCatalogue tableCatalogue,
            LinkedLabelExportWriter linkedLabelExportWriter) {
        this.linkedLabelExportWriter = linkedLabelExportWriter;
        this.tableCatalogue = tableCatalogue;
        this.issuedCodeQueries = issuedCodeQueries;
        this.staticSiteWriter = staticSiteWriter;
        this.databases = databases;
        this.chain = chain;
        this.codeExportJob = codeExportJob;
        this.mediaFileFinder = mediaFileFinder;
        this.adoptedBatchQueries = adoptedBatchQueries;
        this.mediaFileQueries = mediaFileQueries;
        this.storedFileRepository = storedFileRepository;
        this.dataExportQueries = dataExportQueries;
        this.tableExportQueries = tableExportQueries;
        this.itemHistoryQueries = itemHistoryQueries;
    }

    @Override
    public String kind() {
        return DataExportService.KIND;
    }

    @Override
    public JobResult run(JobRun run) throws IOException, InterruptedException {
        OrganisationId own = run.organisation();
        List<BatchRef> batches = run.parameters().whole("codes") == 1
                ? databases.inTransaction(own, dataExportQueries::certifiedBatches)
                : List.of();
        long siteCodes = run.parameters().optionalWhole("site").isPresent()
                ? databases.inTransaction(own, issuedCodeQueries::count)
                : 0;
        if (siteCodes > StaticSiteWriter.CODES_MAX) {
            return new JobResult.NotDone("leaving.SITE_TOO_LARGE", "");
        }
        PrivateResultFile result = new PrivateResultFile(run);
        ExportZip zip = new ExportZip(
                run, result.open(), siteCodes + tableCatalogue.exported().size() + batches.size() + FURTHER_STEPS);
        try (zip) {
            tableExportQueries.writeAccounts(own, zip);
            for (String table : tableCatalogue.exported()) {
                tableExportQueries.write(own, zip, table);
                zip.stepDone();
            }
            Set<BatchRef> adopted = databases.readOnly(own, adoptedBatchQueries::batches);
            for (BatchRef ref : batches) {
                if (adopted.contains(ref)) {
                    codeExportJob.writeSerials(run, ref, zip.file("serials/" + ref + ".txt"), zip::alive);
                }
                codeExportJob.writeBatch(run, ref, zip.file("codes/" + ref + ".csv"), item -> zip.alive());
                codeExportJob.writeSalts(run, ref, zip.file("codes/" + ref + ".salts"), item -> zip.alive());
                zip.stepDone();
            }
            if (!batches.isEmpty()) {
                linkedLabelExportWriter.write(own, zip);
            }
            if (siteCodes > 0) {
                staticSiteWriter.write(own, batches, zip);
            }
            writeFiles(own, zip, siteCodes > 0);
            zip.stepDone();
            new ProofExportWriter(databases, dataExportQueries, itemHistoryQueries, chain, own, zip).write();
        }
        return new JobResult.Finished(
                Optional.of(result.written("jitrace-export.zip", "application/zip", zip.files())), "");
    }

    private void writeFiles(OrganisationId own, ExportZip zip, boolean withSite) throws IOException {
        // A file can have owners of several kinds, but a ZIP file takes each name only once.
        Set<String> written = new HashSet<>();
        for (String hash : databases.inTransaction(own, mediaFileQueries::hashes)) {
            Optional<MediaFile> file = mediaFileFinder.find(own, hash);
            if (file.isPresent()) {
                String name = "files/" + hash + "." + file.get().kind().ending();
                written.add(name);
                mediaFileFinder.content(own, file.get()).write(0, file.get().bytes() - 1, zip.file(name));
            }
        }
        writeStored(own, zip, StoredFileKind.PICTURE, "files/%s.jpg", written);
        writeStored(own, zip, StoredFileKind.CASE_PHOTO, "files/%s.jpg", written);
        writeStored(own, zip, StoredFileKind.REPORT_PHOTO, "files/%s.jpg", written);
        writeStored(own, zip, StoredFileKind.REPORT_VERDICT, "files/%s.json", written);
        if (withSite) {
            writeStored(own, zip, StoredFileKind.PICTURE, "site/static/%s.jpg", written);
        }
    }

    /** Writes the files of a kind, except those that have been erased meanwhile. */
    private void writeStored(
            OrganisationId own, ExportZip zip, StoredFileKind kind, String nameFormat, Set<String> written)
            throws IOException {
        for (String hash : databases.inTransaction(own, () -> storedFileRepository.hashes(kind))) {
            Optional<byte[]> content = databases.inTransaction(own, () -> storedFileRepository.read(hash));
            String name = nameFormat.formatted(hash);
            if (content.isPresent() && written.add(name)) {
                zip.file(name).write(content.get());
            }
        }
    }
}
