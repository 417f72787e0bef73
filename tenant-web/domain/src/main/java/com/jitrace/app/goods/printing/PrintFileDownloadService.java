package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.code.CodeDownload;
import com.jitrace.app.goods.code.CodeDownloadRepository;
import com.jitrace.app.goods.printing.PrintOrder.PrintState;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.session.RequestOrigin;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Gives the archive of a print order to its printer, once. The brand can allow another download, or withdraw the order. */
@ApplicationScoped
public class PrintFileDownloadService {
    private final PrintOrderAccess printOrderAccess;
    private final JobService jobService;
    private final SecurityLog log;
    private final CodeDownloadRepository codeDownloadRepository;

    @Inject
    PrintFileDownloadService(
            PrintOrderAccess printOrderAccess,
            JobService jobService,
            SecurityLog log,
            CodeDownloadRepository codeDownloadRepository) {
        this.printOrderAccess = printOrderAccess;
        this.jobService = jobService;
        this.log = log;
        this.codeDownloadRepository = codeDownloadRepository;
    }

    /** The download counts from its start, because the server cannot know how much of it arrived. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public PrintOrderStepResult<JobService.Readable> download(String id) {
        RequestOrigin.requireRecentFactor();
        SignedInUser who = printOrderAccess.user();
        return printOrderAccess.change(id, (stored, order) -> {
            if (!order.isPrintedBy(who)) {
                return PrintOrderStepResult.refused("", "print.only-printer");
            }
            if (order.state() != PrintState.READY) {
                return PrintOrderStepResult.refused("", "print.no-download");
            }
            stored.closeDownload();
            Optional<JobService.Readable> file = file(order);
            if (file.isEmpty()) {
                return PrintOrderStepResult.refused("", "print.no-download");
            }
            stored.countDownload();
            CodeDownload download = new CodeDownload(
                    order.ref(), who, order.archive().job(), file.get().result(), printOrderAccess.now());
            codeDownloadRepository.insert(
                    printOrderAccess.isOwn(order) ? download : download.byPartner(who.organisationName()));
            log.recordInTransaction(who, SecurityEvent.Kind.EXPORT, download.fileName());
            printOrderAccess.publish(order, PrintState.DOWNLOADED);
            return PrintOrderStepResult.done(file.get());
        });
    }

    /** Writes one ZIP with the archives of all products that were ordered with this one. Each download counts only when its turn comes. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public void downloadAll(String id, OutputStream out) throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out);
        zip.setLevel(Deflater.NO_COMPRESSION);
        for (PrintOrder order : printOrderAccess.readyWith(id)) {
            if (download(order.id())
                    instanceof PrintOrderStepResult.Done<JobService.Readable>(JobService.Readable archive)) {
                zip.putNextEntry(new ZipEntry(
                        order.product().replaceAll("[^\\p{L}\\p{N}]+", "-").replaceFirst("(?<=^.{60}).+", "") + "-"
                                + archive.result().name()));
                Files.copy(archive.file(), zip);
            }
        }
        zip.finish();
    }

    /** Allows one more download; an archive that is gone is written again. */
    @Allowed(Role.BRAND_ADMIN)
    public PrintOrderStepResult<PrintOrder> reopen(String id) {
        RequestOrigin.requireRecentFactor();
        return printOrderAccess.changeOwn(id, (stored, order) -> {
            if (!order.canReopen()) {
                return PrintOrderStepResult.refused("", "print.no-reopening", PrintOrder.DOWNLOADS_MAX);
            }
            stored.openDownload();
            if (file(order).isPresent()) {
                return printOrderAccess.publish(order, PrintState.READY);
            }
            stored.startWriting(jobService.start(order.writing()).id());

            return PrintOrderStepResult.done(printOrderAccess.current(order));
        });
    }

    /** Ends the printer's download and reports. It cancels no code. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public PrintOrderStepResult<PrintOrder> withdraw(String id) {
        return printOrderAccess.changeOwn(id, (stored, order) -> {
            if (!order.canWithdraw()) {
                return PrintOrderStepResult.refused("", "print.ended");
            }
            stored.withdraw();
            // a printer knows nothing of an order that was never approved
            return order.state() == PrintState.WAITING
                    ? PrintOrderStepResult.done(printOrderAccess.current(order))
                    : printOrderAccess.publish(order, PrintState.WITHDRAWN);
        });
    }

    private Optional<JobService.Readable> file(PrintOrder order) {
        return jobService.secret(order.brand(), order.archive().job()).filter(one -> Files.exists(one.file()));
    }
}
