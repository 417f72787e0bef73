package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.code.CodeDownload;
import com.jitrace.app.goods.code.CodeDownloadRepository;
import com.jitrace.app.goods.printing.PrintOrder.PrintState;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.session.Caller;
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
public class HandingOverPrints {
    private final PrintOrderBook book;
    private final Jobs jobs;
    private final SecurityLog log;
    private final CodeDownloadRepository codeDownloadRepository;

    @Inject
    HandingOverPrints(PrintOrderBook book, Jobs jobs, SecurityLog log, CodeDownloadRepository codeDownloadRepository) {
        this.book = book;
        this.jobs = jobs;
        this.log = log;
        this.codeDownloadRepository = codeDownloadRepository;
    }

    /** The download counts from its start, because the server cannot know how much of it arrived. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public PrintOutcome<Jobs.Readable> download(String id) {
        Caller.requireRecentFactor();
        SignedIn who = book.user();
        return book.change(id, (stored, order) -> {
            if (!order.isPrintedBy(who)) {
                return PrintOutcome.refused("", "print.only-printer");
            }
            if (order.state() != PrintState.READY) {
                return PrintOutcome.refused("", "print.no-download");
            }
            stored.closeDownload();
            Optional<Jobs.Readable> file = file(order);
            if (file.isEmpty()) {
                return PrintOutcome.refused("", "print.no-download");
            }
            stored.countDownload();
            CodeDownload download = new CodeDownload(
                    order.ref(), who, order.archive().job(), file.get().result(), book.now());
            codeDownloadRepository.insert(book.isOwn(order) ? download : download.byPartner(who.organisationName()));
            log.recordInTransaction(who, SecurityEvent.Kind.EXPORT, download.fileName());
            book.publish(order, PrintState.DOWNLOADED);
            return PrintOutcome.done(file.get());
        });
    }

    /** Writes one ZIP with the archives of all products that were ordered with this one. Each download counts only when its turn comes. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public void downloadAll(String id, OutputStream out) throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out);
        zip.setLevel(Deflater.NO_COMPRESSION);
        for (PrintOrder order : book.readyWith(id)) {
            if (download(order.id()) instanceof PrintOutcome.Done<Jobs.Readable>(Jobs.Readable archive)) {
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
    public PrintOutcome<PrintOrder> reopen(String id) {
        Caller.requireRecentFactor();
        return book.changeOwn(id, (stored, order) -> {
            if (!order.canReopen()) {
                return PrintOutcome.refused("", "print.no-reopening", PrintOrder.DOWNLOADS_MAX);
            }
            stored.openDownload();
            if (file(order).isPresent()) {
                return book.publish(order, PrintState.READY);
            }
            stored.startWriting(jobs.start(order.writing()).id());

            return PrintOutcome.done(book.current(order));
        });
    }

    /** Ends the printer's download and reports. It cancels no code. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public PrintOutcome<PrintOrder> withdraw(String id) {
        return book.changeOwn(id, (stored, order) -> {
            if (!order.canWithdraw()) {
                return PrintOutcome.refused("", "print.ended");
            }
            stored.withdraw();
            // a printer knows nothing of an order that was never approved
            return order.state() == PrintState.WAITING
                    ? PrintOutcome.done(book.current(order))
                    : book.publish(order, PrintState.WITHDRAWN);
        });
    }

    private Optional<Jobs.Readable> file(PrintOrder order) {
        return jobs.secret(order.brand(), order.archive().job()).filter(one -> Files.exists(one.file()));
    }
}
