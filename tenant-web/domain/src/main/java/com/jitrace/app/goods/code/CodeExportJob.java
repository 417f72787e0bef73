package com.jitrace.app.goods.code;

import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.context.ProductLabelTextReader;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.PrivateResultFile;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The job of an approved export: writes and hashes the file item by item; only a PDF is put together in memory. */
@ApplicationScoped
public class CodeExportJob implements JobHandler {
    private static final int SERIALS_AT_ONCE_MAX = 10_000;

    /**
     * First line of the CSV (RFC 4180, UTF-8). A spreadsheet cannot take any field for a formula, because all are numbers, symbols of Crockford's
     * alphabet, or links.
     */
    static final String HEADER = "item,gtin,serial,digital_link";

    private static final String INNER_HEADER = ",inner_code";
    private static final String LINE_END = "\r\n";

    private static final int ITEMS_PER_LOOK = 256;

    private final Databases databases;
    private final ItemCodeAccessService itemCodeAccessService;
    private final LabelAddressFinder labelAddressFinder;
    private final ProductLabelTextReader productLabelTextReader;
    private final CodeBatchRepository codeBatchRepository;

    @Inject
    CodeExportJob(
            Databases databases,
            ItemCodeAccessService itemCodeAccessService,
            LabelAddressFinder labelAddressFinder,
            ProductLabelTextReader productLabelTextReader,
            CodeBatchRepository codeBatchRepository) {
        this.productLabelTextReader = productLabelTextReader;
        this.databases = databases;
        this.itemCodeAccessService = itemCodeAccessService;
        this.labelAddressFinder = labelAddressFinder;
        this.codeBatchRepository = codeBatchRepository;
    }

    @Override
    public String kind() {
        return CodeExport.KIND;
    }

    @Override
    public long smallStepsMax() {
        return 50_000;
    }

    @Override
    public JobResult run(JobRun run) throws IOException {
        CodeExport export = CodeExport.read(run.parameters());
        BatchCodeGenerator codes = codes(run, export.ref(), export.count());
        Optional<List<String>> lines =
                export.format() == CodeExport.Format.SVG || export.format() == CodeExport.Format.PDF
                        ? productLabelTextReader.printedLines(
                                run.organisation(), codes.gtin().value())
                        : Optional.of(List.of());
        if (lines.isEmpty()
                || (export.format() == CodeExport.Format.PDF
                        && lines.get().size() > LabelSheetPdfWriter.SMALL_TEXTS_MAX)) {
            return new JobResult.NotDone(lines.isEmpty() ? "packs.label-failed" : "packs.label-too-long", "");
        }
        PrivateResultFile result = new PrivateResultFile(run);
        try (OutputStream out = result.open()) {
            switch (export.format()) {
                case CSV -> writeLines(run, export, codes, out, item -> tell(run, export, item));
                case SVG -> writeLabels(run, export, codes, lines.get(), out);
                case PDF -> writeSheets(run, export, codes, lines.get(), out);
                case ZPL -> writeCommands(run, export, codes, out);
            }
        }
        return new JobResult.Finished(
                Optional.of(result.written(export.fileName(), export.format().mediaType, export.count())),
                export.ref().value());
    }

    /**
     * Writes all codes of a batch with the hidden ones as CSV, for a job that two people have approved.
     *
     * @param written hears the index of each item
     */
    public void writeBatch(JobRun run, BatchRef ref, OutputStream out, IntConsumer written) throws IOException {
        BatchCodeGenerator codes = codes(run, ref);
        writeLines(run, new CodeExport(ref, CodeExport.Format.CSV, 0, codes.count() - 1, true), codes, out, written);
    }

    /** The same for their salts, one line of hex digits each. With the codes they give each leaf and path of the batch's commitment. */
    public void writeSalts(JobRun run, BatchRef ref, OutputStream out, IntConsumer written) throws IOException {
        BatchCodeGenerator codes = codes(run, ref);
        for (int item = 0; item < codes.count(); item++) {
            out.write((HexFormat.of().formatHex(codes.salt(item)) + "\n").getBytes(StandardCharsets.US_ASCII));
            written.accept(item);
        }
    }

    private BatchCodeGenerator codes(JobRun run, BatchRef ref) {
        return codes(
                run,
                ref,
                databases.inTransaction(
                        run.organisation(),
                        () -> codeBatchRepository.find(ref).orElseThrow().count()));
    }

    private BatchCodeGenerator codes(JobRun run, BatchRef ref, int count) {
        return databases
                .inTransaction(
                        run.organisation(),
                        () -> itemCodeAccessService.openOwn(run.organisation(), CodePurpose.APPROVED_FILE, ref, count))
                .everything();
    }

    private void writeLines(
            JobRun run, CodeExport export, BatchCodeGenerator codes, OutputStream out, IntConsumer written)
            throws IOException {
        out.write((HEADER + (export.secret() ? INNER_HEADER : "") + LINE_END).getBytes(StandardCharsets.US_ASCII));
        BaseUrl baseUrl = labelAddressFinder.of(run.organisation());
        String gtin = codes.gtin().value();
        for (int item = export.first(); item <= export.last(); item++) {
            Code code = codes.code(item);
            String line = item + "," + gtin + "," + code.value() + "," + baseUrl.digitalLink(gtin, code.value())
                    + (export.secret() ? "," + codes.inner(code) : "") + LINE_END;
            out.write(line.getBytes(StandardCharsets.US_ASCII));
            written.accept(item);
        }
    }

    private void writeLabels(
            JobRun run, CodeExport export, BatchCodeGenerator codes, List<String> lines, OutputStream out)
            throws IOException {
        BaseUrl baseUrl = labelAddressFinder.of(run.organisation());
        String gtin = codes.gtin().value();
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            for (int item = export.first(); item <= export.last(); item++) {
                String code = codes.code(item).value();
                zip.putNextEntry(new ZipEntry(item + "-" + code + ".svg"));
                zip.write(QrLabel.svg(baseUrl.digitalLink(gtin, code), gtin, code, lines)
                        .getBytes(StandardCharsets.UTF_8));
                zip.closeEntry();
                tell(run, export, item);
            }
        }
    }

    private void writeSheets(
            JobRun run, CodeExport export, BatchCodeGenerator codes, List<String> lines, OutputStream out)
            throws IOException {
        BaseUrl baseUrl = labelAddressFinder.of(run.organisation());
        String gtin = codes.gtin().value();
        try (LabelSheetPdfWriter sheets = new LabelSheetPdfWriter(lines)) {
            for (int first = export.first(); first <= export.last(); first += LabelSheetPdfWriter.LABELS_PER_PAGE) {
                int last = Math.min(export.last(), first + LabelSheetPdfWriter.LABELS_PER_PAGE - 1);
                sheets.addPage(
                        gtin,
                        IntStream.rangeClosed(first, last)
                                .mapToObj(item -> codes.code(item).value())
                                .toList(),
                        code -> baseUrl.digitalLink(gtin, code));
                run.progress(last - export.first(), export.count());
            }
            sheets.writeTo(out);
        }
    }

    private void writeCommands(JobRun run, CodeExport export, BatchCodeGenerator codes, OutputStream out)
            throws IOException {
        BaseUrl baseUrl = labelAddressFinder.of(run.organisation());
        String gtin = codes.gtin().value();
        for (int item = export.first(); item <= export.last(); item++) {
            String code = codes.code(item).value();
            out.write(QrLabel.zpl(baseUrl.digitalLink(gtin, code), gtin, code).getBytes(StandardCharsets.US_ASCII));
            tell(run, export, item);
        }
    }

    private static void tell(JobRun run, CodeExport export, int item) {
        int done = item - export.first() + 1;
        if (done % ITEMS_PER_LOOK == 0) {
            run.progress(done, export.count());
        }
    }

    /** The serials of an adopted batch, one in each line, in the order of its items. */
    public void writeSerials(JobRun run, BatchRef ref, OutputStream out, Runnable alive) throws IOException {
        int count = itemCodeAccessService.findBatch(ref).orElseThrow().batchCount();
        ItemCodeAccessService.RevealedCodes codes = itemCodeAccessService
                .open(run.organisation(), CodePurpose.APPROVED_FILE, ref, count)
                .orElseThrow();
        for (int from = 0; from < count; from += SERIALS_AT_ONCE_MAX) {
            int first = from;
            String lines = databases.readOnly(
                    run.organisation(),
                    () -> IntStream.range(first, Math.min(count, first + SERIALS_AT_ONCE_MAX))
                            .mapToObj(index -> codes.serial(index).orElseThrow().name() + "\n")
                            .collect(Collectors.joining()));
            out.write(lines.getBytes(StandardCharsets.UTF_8));
            alive.run();
        }
    }
}
