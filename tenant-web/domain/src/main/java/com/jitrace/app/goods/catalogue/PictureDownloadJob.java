package com.jitrace.app.goods.catalogue;

import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The job that gives products the pictures whose addresses a catalogue has named. It fails, naming the products, if one is missing. */
@ApplicationScoped
class PictureDownloadJob implements JobHandler {
    private static final String KIND = "catalogue.pictures";
    private static final Duration RUN_MAX = Duration.ofMinutes(30);
    private static final int NAMED_MAX = 3;

    private final UnitOfWork unitOfWork;
    private final JobService jobService;
    private final OutboundGuard guard;
    private final PictureService pictureService;
    private final ProductVersionWriter productVersionWriter;
    private final OrganisationDirectory organisationDirectory;
    private final ProductRepository productRepository;

    @Inject
    PictureDownloadJob(
            UnitOfWork unitOfWork,
            JobService jobService,
            OutboundGuard guard,
            PictureService pictureService,
            ProductVersionWriter productVersionWriter,
            OrganisationDirectory organisationDirectory,
            ProductRepository productRepository) {
        this.unitOfWork = unitOfWork;
        this.jobService = jobService;
        this.guard = guard;
        this.pictureService = pictureService;
        this.productVersionWriter = productVersionWriter;
        this.organisationDirectory = organisationDirectory;
        this.productRepository = productRepository;
    }

    /** In the transaction that stores the rows. */
    void start(List<CatalogueFile.Row> rows) {
        List<CatalogueFile.Row> wanted =
                rows.stream().filter(row -> !row.pictureAddresses().isEmpty()).toList();
        if (wanted.isEmpty()) {
            return;
        }
        productRepository.flush();
        wanted.forEach(row -> productRepository.setPictureAddresses(row.gtin(), row.pictureAddresses()));
        jobService.start(new JobRequest(
                KIND,
                String.valueOf(wanted.size()),
                CanonicalJson.EMPTY.with(
                        "gtins", wanted.stream().map(row -> row.gtin().value()).toList()),
                wanted.size()));
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public boolean computes() {
        return false;
    }

    @Override
    public JobResult run(JobRun run) {
        List<ProductRepository.Wanted> all = unitOfWork.inTransaction(
                () -> productRepository.wantingPictures(run.parameters().texts("gtins")));
        PictureDownloads downloads = new PictureDownloads(guard, pictureService);
        Set<String> incomplete = new LinkedHashSet<>();
        long end = unitOfWork.now() + RUN_MAX.toMillis();
        for (int done = 0; done < all.size(); done++) {
            if (unitOfWork.now() > end) {
                return new JobResult.NotDone("products.pictures-slow", String.valueOf(RUN_MAX.toMinutes()));
            }
            ProductRepository.Wanted product = all.get(done);
            Set<String> hashes = new LinkedHashSet<>();
            for (String address : product.pictureAddresses().lines().toList()) {
                run.progress(done, all.size());
                switch (downloads.take(address)) {
                    case PictureService.Taken taken -> hashes.add(taken.hash());
                    case PictureService.NotTaken not -> incomplete.add(product.name());
                    case PictureService.NoSpace full -> {
                        return new JobResult.NotDone(
                                "products.pictures-no-space", String.valueOf(PictureService.SPACE_BYTES_MAX >> 30));
                    }
                }
            }
            store(run, product, List.copyOf(hashes), !incomplete.contains(product.name()));
        }
        return incomplete.isEmpty()
                ? new JobResult.Finished(Optional.empty(), "")
                : new JobResult.NotDone("products.pictures-missing", named(incomplete));
    }

    /** The addresses of an incomplete product stay, so that a restarted job reports it too. */
    private void store(JobRun run, ProductRepository.Wanted wanted, List<String> hashes, boolean complete) {
        PartyId party = organisationDirectory.brandParty(run.organisation());
        unitOfWork.inTransaction(() -> {
            run.passPointOfNoReturn();
            Product product = productRepository.lock(wanted.id()).orElseThrow();
            if (!hashes.isEmpty()
                    && !product.isWithdrawn()
                    && product.sheet().pictures().isEmpty()) {
                productVersionWriter
                        .next(new Gtin(wanted.gtin()), product.sheet().withPictures(hashes))
                        .ifPresent(change -> productVersionWriter.send(run.who(), party, List.of(change)));
            }
            if (complete) {
                productRepository.clearPictureAddresses(wanted.id());
            }
            return true;
        });
    }

    private static String named(Set<String> products) {
        return products.size()
                + products.stream()
                        .limit(NAMED_MAX)
                        .collect(Collectors.joining("; ", " (", products.size() > NAMED_MAX ? "; …)" : ")"));
    }
}
