package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.code.CodeDownload;
import com.jitrace.app.goods.code.CodeDownloadService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.web.console.form.ItemNumberIndexConverter;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Exported codes, their download links, and the log of downloads. */
@Named
@RequestScoped
public class CodeExportsPage {
    private final CodeDownloadService codeDownloadService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<Row> rows;
    private @Nullable List<Download> downloads;
    private String link = "";

    @Inject
    CodeExportsPage(CodeDownloadService codeDownloadService, CurrentUser user, ConsolePageContext consolePageContext) {
        this.codeDownloadService = codeDownloadService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    /**
     * An approved export.
     *
     * @param ready whether the file can be downloaded
     */
    public record Row(
            String job,
            String what,
            String when,
            String state,
            String stateName,
            String advice,
            boolean ready,
            String sha256,
            String until) {}

    public record Download(BatchRef batch, String file, String who, String when, int rows, String sha256) {}

    /** Whether the user can cancel codes. */
    public boolean isAdmin() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    public List<Row> all() {
        if (rows == null) {
            rows = codeDownloadService.exports().stream()
                    .filter(job -> isShown(job.subject()))
                    .map(this::row)
                    .toList();
        }
        return rows;
    }

    /** Creates a link, which is shown only in this answer. */
    public @Nullable String makeLink(String job) {
        return switch (codeDownloadService.link(job)) {
            case CodeDownloadService.Linked made -> {
                link = SecretLinkPurpose.CODE_DOWNLOAD.address(made.token());
                yield null;
            }
            case CodeDownloadService.TooMany used -> refuse("export.too-many-links");
            case CodeDownloadService.NotItsReader other -> refuse("export.not-its-reader");
            case CodeDownloadService.NoExport gone -> refuse("export.gone");
        };
    }

    private @Nullable String refuse(String key) {
        return consolePageContext.refuse(consolePageContext.say(key, CodeDownloadService.LINKS_MAX));
    }

    /** The link that was just made, or "". */
    public String link() {
        return link;
    }

    public List<Download> downloads() {
        if (downloads == null) {
            downloads = codeDownloadService.downloads().stream()
                    .filter(one -> isShown(one.ref().value()))
                    .map(this::download)
                    .toList();
        }
        return downloads;
    }

    /** The page of an order shows only its own files. */
    private boolean isShown(String ref) {
        return consolePageContext.parameter("batch").isEmpty()
                || consolePageContext.parameter("batch").equals(ref);
    }

    private Download download(CodeDownload row) {
        return new Download(
                row.ref(),
                row.fileName(),
                row.accountName(),
                consolePageContext.minute(row.at()),
                row.rowsGiven(),
                row.sha256());
    }

    private Row row(Job job) {
        String state = job.state().name().toLowerCase(Locale.ROOT);
        Optional<Job.Result> file = job.result();
        return new Row(
                job.id(),
                what(job),
                consolePageContext.minute(job.createdAt()),
                state,
                consolePageContext.say("job.state." + state),
                job.reason().isEmpty() ? "" : consolePageContext.say(job.reason(), job.argument()),
                file.isPresent(),
                file.map(Job.Result::sha256).orElse(""),
                file.map(Job.Result::until).map(consolePageContext::minute).orElse(""));
    }

    /** For example: 500 codes of batch 7F3KQ, items 1–500. */
    private String what(Job job) {
        var asked = job.parameters();
        int first = Math.toIntExact(asked.whole("first"));
        int last = Math.toIntExact(asked.whole("last"));
        boolean labels = !asked.text("format").equals("CSV");
        boolean secret = !labels && (asked.get("secret").isEmpty() || asked.whole("secret") == 1);
        return consolePageContext.say(
                        "export.what", last - first + 1, asked.text("batch"), ItemNumberIndexConverter.of(first, last))
                + " · "
                + consolePageContext.say(
                        labels
                                ? "export." + asked.text("format").toLowerCase(Locale.ROOT)
                                : secret ? "export.csv" : "export.print");
    }
}
