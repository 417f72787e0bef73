package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteJson;
import com.jitrace.app.exchange.route.IntegrationRouteKind;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.exchange.route.RouteRetrySchedule;
import com.jitrace.app.exchange.route.RouteTransportKind;
import com.jitrace.app.exchange.route.intake.RouteFileIntake;
import com.jitrace.app.exchange.route.transport.IntegrationRouteFolderOpener;
import com.jitrace.app.exchange.route.transport.RouteFiles;
import com.jitrace.app.exchange.route.transport.RouteFiles.ListedFile;
import com.jitrace.app.exchange.route.transport.RouteFiles.Tray;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Moves complete files from {@code in} to {@code work}, and from there to {@code done} or {@code failed} when their receipts are final. Every run
 * reads all that is in {@code work}, so it can be cut off anywhere.
 */
@ApplicationScoped
class IncomingFileCollector {
    static final Duration DONE_KEPT = Duration.ofDays(30);
    private static final int IN_WORK_MAX = 20;
    private static final int WATCHED_MAX = 500;
    private static final int NAME_BYTES_MAX = 180;
    private static final int SMALL_FILE_BYTES_MAX = 512 << 10;
    private static final long READING_BYTES_PER_LARGE_FILE = 128L << 20;
    private static final long WAIT_MILLIS_MAX = 10_000;

    /** A file is in memory as a whole before its reader reserves more. */
    private static final MemoryWorkSlots LARGE_FILES = new MemoryWorkSlots(
            "large files of routes",
            (int) Math.max(1, ReadMemoryBudget.bytes() / READING_BYTES_PER_LARGE_FILE),
            WAIT_MILLIS_MAX);

    private static final String READY = ".ready";
    private static final Pattern UNFINISHED = Pattern.compile("(?is)[.~].*|.*\\.(part|filepart|tmp|ready)");
    private static final Pattern STAMP = Pattern.compile("^[0-9]{8}T[0-9]{6}Z-[0-9a-f]{8}-");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final UnitOfWork unitOfWork;
    private final IntegrationRouteFolderOpener integrationRouteFolderOpener;
    private final RouteFileIntake routeFileIntake;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    IncomingFileCollector(
            UnitOfWork unitOfWork,
            IntegrationRouteFolderOpener integrationRouteFolderOpener,
            RouteFileIntake routeFileIntake,
            IntegrationRouteRepository integrationRouteRepository) {
        this.unitOfWork = unitOfWork;
        this.integrationRouteFolderOpener = integrationRouteFolderOpener;
        this.routeFileIntake = routeFileIntake;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    /** Returns whether files are left for a later run. */
    boolean collect(IntegrationRoute route, IntegrationRouteKind kind) {
        return integrationRouteFolderOpener.open(route, files -> {
            int open = 0;
            for (ListedFile file :
                    files.list(Tray.WORK).stream().limit(IN_WORK_MAX).toList()) {
                open += answerInTurn(route, kind, files, file.name(), file.bytes()) ? 0 : 1;
            }
            List<ListedFile> arrived = files.list(Tray.IN);
            for (ListedFile file :
                    complete(route, arrived).stream().limit(IN_WORK_MAX - open).toList()) {
                String stamped = stamped(file.name());
                // first, because a mark that a crash left would vouch for the next file of this name
                if (arrived.stream().anyMatch(one -> one.name().equals(file.name() + READY))) {
                    files.delete(Tray.IN, file.name() + READY);
                }
                files.move(Tray.IN, file.name(), Tray.WORK, stamped);
                answerInTurn(route, kind, files, stamped, file.bytes());
            }
            if (route.place() == RouteTransportKind.FOLDER) {
                deleteOld(files);
            }
            return open > 0 || arrived.stream().anyMatch(IncomingFileCollector::isCandidate);
        });
    }

    private static boolean isCandidate(ListedFile file) {
        return !UNFINISHED.matcher(file.name()).matches();
    }

    /** Those with a mark beside them, and those whose size and time have not changed since an earlier run. */
    private List<ListedFile> complete(IntegrationRoute route, List<ListedFile> arrived) {
        long now = unitOfWork.now();
        Set<String> names = arrived.stream().map(ListedFile::name).collect(Collectors.toSet());
        JsonObject before = JsonFactory.read(
                route.state().progress().isEmpty() ? "{}" : route.state().progress());
        Map<String, Long> firstSeen = new TreeMap<>();
        List<ListedFile> complete = new ArrayList<>();
        for (ListedFile file : arrived.stream()
                .filter(IncomingFileCollector::isCandidate)
                .limit(WATCHED_MAX)
                .toList()) {
            String look = SecretTokens.sha256(file.name() + "/" + file.bytes() + "/" + file.changedAt());
            long since = before.containsKey(look) ? before.getJsonNumber(look).longValue() : now;
            firstSeen.put(look, since);
            if (names.contains(file.name() + READY) || RouteRetrySchedule.soon(since) <= now) {
                complete.add(file);
            }
        }
        if (!firstSeen.keySet().equals(before.keySet())) {
            unitOfWork.inTransaction(() -> {
                integrationRouteRepository.keepProgress(route, IntegrationRouteJson.write(firstSeen));
                return true;
            });
        }
        return complete;
    }

    /** Short enough for the endings of its receipts. */
    private String stamped(String name) {
        String end = name;
        while (end.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX) {
            end = end.substring(end.offsetByCodePoints(0, 1));
        }
        return TIME.format(Instant.ofEpochMilli(unitOfWork.now())) + "-"
                + unitOfWork.newId().substring(0, 8) + "-" + end;
    }

    private boolean answerInTurn(
            IntegrationRoute route, IntegrationRouteKind kind, RouteFiles files, String stamped, long bytes)
            throws IOException {
        try (MemoryWorkSlots.Slot turn = bytes > SMALL_FILE_BYTES_MAX ? LARGE_FILES.take() : () -> {}) {
            return answer(route, kind, files, stamped);
        }
    }

    /** False while the file stays in {@code work}. */
    private boolean answer(IntegrationRoute route, IntegrationRouteKind kind, RouteFiles files, String stamped)
            throws IOException {
        String name = STAMP.matcher(stamped).replaceFirst("");
        byte[] content = files.read(Tray.WORK, stamped, RouteFileIntake.bytesMax(kind) + 1);
        IncomingFileReceipt receipt = new IncomingFileReceipt(
                name, Hash.over(content).hex(), routeFileIntake.take(route, kind, name, stamped, content));
        if (receipt.isOpen()) {
            return false;
        }
        Tray tray = receipt.hasFailed() ? Tray.FAILED : Tray.DONE;
        if (receipt.hasFaults()) {
            files.write(tray, stamped + ".errors.csv", receipt.faults());
        }
        files.write(tray, stamped + ".receipt.json", receipt.json());
        files.move(Tray.WORK, stamped, tray, stamped);
        return true;
    }

    private void deleteOld(RouteFiles files) throws IOException {
        String oldest = TIME.format(Instant.ofEpochMilli(unitOfWork.now()).minus(DONE_KEPT));
        for (ListedFile file : files.list(Tray.DONE)) {
            if (STAMP.matcher(file.name()).find() && file.name().compareTo(oldest) < 0) {
                files.delete(Tray.DONE, file.name());
            }
        }
    }
}
