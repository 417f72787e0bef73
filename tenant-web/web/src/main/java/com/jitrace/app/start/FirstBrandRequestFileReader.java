package com.jitrace.app.start;

import com.jitrace.app.governance.customer.FirstBrandAdmissionService;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Takes the requests of {@code bin/jitrace first-brand}. They come as a file beside the operators' keys, so only the keys' owner can make one. */
@ApplicationScoped
class FirstBrandRequestFileReader {
    private static final Logger LOG = Logger.getLogger(FirstBrandRequestFileReader.class.getName());
    private static final Duration LOOK_EACH = Duration.ofSeconds(1);

    private final ApplicationSettings settings;
    private final FirstBrandCommand firstBrandCommand;
    private final RequestContextController context;

    @Inject
    FirstBrandRequestFileReader(
            ApplicationSettings settings, FirstBrandCommand firstBrandCommand, RequestContextController context) {
        this.settings = settings;
        this.firstBrandCommand = firstBrandCommand;
        this.context = context;
    }

    /** Runs until it is interrupted. */
    void serve() {
        Path request = settings.home().resolve("operators/first-brand.request");
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (Files.exists(request)) {
                    OperatorInvitationFile.replace(request.resolveSibling("first-brand.answer"), answer(request));
                }
                Thread.sleep(LOOK_EACH);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException("the answer to " + request + " cannot be written", e);
        }
    }

    /** The lines of a request are name, prefixes, sign-in name, codes and days. */
    private List<String> answer(Path request) throws InterruptedException {
        boolean activated = context.activate();
        try {
            List<String> lines = Files.readAllLines(request);
            Files.delete(request);
            return switch (firstBrandCommand.answer(new FirstBrandAdmissionService.FirstBrand(
                    lines.get(0),
                    lines.get(1),
                    lines.get(2),
                    Long.parseLong(lines.get(3)),
                    Long.parseLong(lines.get(4))))) {
                case FirstBrandAdmissionService.Admitted admitted ->
                    List.of("admitted", settings.baseUrl() + SecretLinkPurpose.INVITATION.address(admitted.token()));
                case FirstBrandAdmissionService.NotAdmitted not -> List.of("refused", not.reason());
            };
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.WARNING, "the command first-brand failed", e);
            return List.of("refused", "It failed; the server's log says why. You can run this command again.");
        } finally {
            if (activated) {
                context.deactivate();
            }
        }
    }
}
